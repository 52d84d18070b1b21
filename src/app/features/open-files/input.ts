import type { Failure } from '../../../worker/protocol';
import { openFiles as t } from './messages/open-files';

/** A file, a pasted text, or a dropped folder. */
export type Input = File | string | FileSystemEntry;

export function readerNotLoaded(): Failure {
  const reason = t().notLoaded;
  return { kind: 'not-found', field: null, reason, sentence: reason, advice: '' };
}
