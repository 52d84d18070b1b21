import type { RecordValue } from './log';
import type { TrackedProduce } from './view';

/** The records of the requests that were acknowledged and then lost. */
export function lostValuesOf(requests: {
  readonly promises: readonly TrackedProduce[];
}): readonly RecordValue[] {
  return requests.promises.flatMap(({ status, values }) => (status === 'lost' ? values : []));
}
