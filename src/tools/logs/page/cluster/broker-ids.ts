import type { Brokers } from '../../evidence';

export type TypedBrokers =
  | { readonly brokers: Brokers }
  /** `word` is empty if nothing was typed. */
  | { readonly problem: 'notAnId' | 'noSuchBroker'; readonly word: string };

/** Reads ids and ranges such as `1, 4, 7-9`. A range stands for the known brokers within it. */
export function brokersTyped(text: string, known: Brokers): TypedBrokers {
  const words = text
    .normalize('NFKC')
    .replaceAll(/\s*[-–~]\s*/g, '-')
    .split(/[\s,;、]+/)
    .filter((word) => word !== '');
  const brokers: number[] = [];
  for (const word of words.length === 0 ? [''] : words) {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(word) ?? [];
    if (first === undefined) return { problem: 'notAnId', word };
    const [low = 0, high = 0] = [Number(first), Number(last)].sort((one, other) => one - other);
    const within = known.filter((broker) => broker >= low && broker <= high);
    if (within.length === 0) return { problem: 'noSuchBroker', word };
    brokers.push(...within);
  }
  return { brokers };
}
