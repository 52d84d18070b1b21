import type { ReadInput } from '../reading/protocol';
import { inputsOf } from './example-inputs';

const files = import.meta.glob<string>('./*.txt', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Unchanged lines of the recorded cluster `elr-election`. */
export const EXAMPLE: readonly ReadInput[] = inputsOf(files);
