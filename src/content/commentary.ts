import t from '#texts/commentary';
import { ONE_MINUTE } from './one-minute';

/** A section that an article has in addition to its scenario's captions. */
export interface Comment {
  /** The label of the step that it introduces; null after the last one. */
  readonly before: string | null;
  readonly title: string;
  readonly text: string;
  /** Where today's Kafka differs from the usual account, and the id of the question that shows it. */
  readonly today: string;
  readonly question: string;
}

const SECTIONS = [
  { name: 'decides', before: 'start', question: 'who-owns-the-isr' },
  { name: 'leaves', before: 'waiting', question: 'caught-up-time' },
  { name: 'spreads', before: 'shrunk', question: 'how-it-spreads' },
  { name: 'writes', before: 'confirmed', question: 'below-the-minimum' },
  { name: 'rejoins', before: 'rejoined', question: 'how-far' },
  { name: 'fencing', before: 'isolated', question: 'which-epoch' },
  { name: 'metrics', before: null, question: 'shrinks-per-second' },
  { name: 'flapping', before: null, question: 'flapping' },
  { name: 'dies', before: null, question: 'leader-dies-meanwhile' },
] as const;

export function commentaryOf(scenarioId: string): readonly Comment[] {
  if (scenarioId !== ONE_MINUTE.scenarioId) return [];
  return SECTIONS.map(({ name, before, question }) => ({
    before,
    question,
    title: t()[`${name}Title`],
    text: t()[`${name}Text`],
    today: t()[`${name}Today`],
  }));
}
