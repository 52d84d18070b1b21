/** The errors that say that an ISR was too small for a write. Those of a producer are in no partition's history. */
import type { KnownLines } from '../../store/known-lines';
import { lastTimeIn } from '../../text/time';

/** Null is unknown. */
export interface WriteError {
  readonly partition: string | null;
  readonly time: number | null;
}

/** Each partition's last error. If no line names a partition, the first line stands for all. */
export function writeErrorsIn(knownLines: readonly KnownLines[]): WriteError[] {
  const errors = knownLines.filter(({ name }) => name.startsWith('NOT_ENOUGH_REPLICAS'));
  const named = errors
    .flatMap(({ lastTimes }) => [...lastTimes])
    .map(([partition, time]) => ({ partition, time }));
  return named.length > 0
    ? named
    : errors.slice(0, 1).map(({ first }) => ({ partition: null, time: lastTimeIn(first.text) }));
}
