import type { ReadInput } from '../reading/protocol';
import { inputsOf } from './example-inputs';

const files = import.meta.glob<string>('./cluster/*.txt', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** The recording has no time for its last output, which was taken just after the last line of the logs. */
const OUTPUT_TIME = '2026-12-26 06:18:00';

/** Unchanged lines of the sample `recorded-cluster`. */
export const EXAMPLE: readonly ReadInput[] = inputsOf(files).map(({ name, text }) => ({
  name,
  text: name === 'describe.txt' ? `${OUTPUT_TIME}\n${text}` : text,
}));
