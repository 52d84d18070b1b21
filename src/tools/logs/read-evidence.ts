import type { Evidence, OutputOrder } from './evidence';
import { Reading } from './reading';

export interface NamedText {
  readonly name: string;
  readonly text: string;
}

/** Reads text that is already in memory. */
export function readEvidence(input: string | readonly NamedText[], order?: OutputOrder): Evidence {
  const reading = new Reading(order);
  const texts = typeof input === 'string' ? [{ name: 'text', text: input }] : input;
  for (const { name, text } of texts) reading.addText(name, text);
  return reading.evidence();
}
