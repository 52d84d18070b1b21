/** The ready-made talks, in the order of their list. Each has a document with its id as the name. */
export const TALK_IDS: readonly string[] = [
  'talk-5',
  'talk-15',
  'talk-30',
  'talk-45',
  'talk-invent',
  'talk-minikafka',
];

export function isTalkId(id: string): boolean {
  return TALK_IDS.includes(id);
}
