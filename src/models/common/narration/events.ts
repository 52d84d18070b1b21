import type { EventData, LogTruncated } from '../../../core/event';
import type { ClusterView } from '../../../core/view';
import { quoted, roundedDuration } from '../../../i18n/words';
import { textOf } from '../../../i18n/phrases';
import { commandName } from '../..';
import { commonEvents as t } from '../messages/common-events';
import { produceSentence } from '../messages/produce-sentence';
import { abandonedSentence, appendedSentence } from './produce';

/** The sentence of an event that reads the same in every model. Throws TypeError for any other: the model words those. */
export function commonSentenceOf(event: EventData, before: ClusterView): string {
  switch (event.type) {
    case 'ClusterOpened':
      return t().clusterOpened(event.leader, event.leaderEpoch, event.isr.length);
    case 'RecordsAppended':
      return appendedSentence(event);
    case 'ProduceAbandoned':
      return abandonedSentence(event, before);
    case 'ClockAdvanced':
      return elapsedSentence(event);
    case 'CommandRejected':
      if (event.error === 'KEY_ERROR') return t().unknownBroker(event.broker ?? '?');
      return event.error === 'INVALID_RECORD'
        ? produceSentence().emptyBatch
        : t().clockCannotGoBack;
    case 'CommandNotApplicable':
      return t().notApplicable(
        commandName(event.command),
        textOf(event.reason).replace(/[.。]$/, ''),
      );
    default:
      throw new TypeError(`the model has no sentence for ${event.type}`);
  }
}

/** How much time passed. Sentences give durations only, because model time is not the timeline's clock. */
export function elapsedSentence({ fromMs, toMs }: { fromMs: number; toMs: number }): string {
  return toMs === fromMs ? t().noTimePasses : t().timePasses(roundedDuration(toMs - fromMs));
}

/** What a truncation removed, as the end of a sentence: “a” is removed; “a”, “b” are removed. */
export function removedValues(removed: LogTruncated['removed']): string {
  return t().recordsRemoved(quoted(removed.map(({ value }) => value)), removed.length);
}
