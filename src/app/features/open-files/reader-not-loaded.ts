import type { Failure } from '../../../worker/protocol';
import { openFiles as t } from './messages/open-files';

export function readerNotLoaded(): Failure {
  const reason = t().notLoaded;
  return { kind: 'not-found', field: null, reason, sentence: reason, advice: '' };
}
