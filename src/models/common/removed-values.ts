import { sentence as t } from '../minikafka/messages/sentence';
import type { LogTruncated } from '../../core/event';
import { quoted } from '../../i18n/words';

/** What a cut removed, as the end of a sentence: “a” is removed; “a”, “b” are removed. */
export function removedValues(removed: LogTruncated['removed']): string {
  const values = quoted(removed.map(({ value }) => value));
  return t().removed(values, removed.length);
}
