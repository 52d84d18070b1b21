import { sentence as t } from '../messages/sentence';
import type { ClusterOpened, EventOf, LogTruncated, SimulationEvent } from '../../../core/event';
import { readableEnd } from '../../../core/history';
import type { ClusterView } from '../../../core/view';
import { fetchedSentence, fetchRejectedSentence } from './fetch';
import { isrChangedSentence, isrUnchangedSentence } from './isr';
import {
  acknowledgedSentence,
  failedSentence,
  rejectedSentence,
  waitingSentence,
} from '../../common/narration/produce';
import { rejectedCommandSentence } from './rejected-commands';
import { commonSentenceOf, removedValues } from '../../common/narration/events';
import { braces, quoted } from '../../../i18n/words';

/**
 * What an event says, in one sentence: present tense, subject first, with the values that decided it. A second
 * short sentence says what a producer cannot know. `before` and `after` are the cluster around the event.
 */
export function sentenceOf(
  event: SimulationEvent,
  before: ClusterView,
  after: ClusterView,
): string {
  switch (event.type) {
    case 'ClusterOpened':
      return event.first ? commonSentenceOf(event, before) : reopening(event, before);
    case 'ClusterClosed':
      return event.how === 'crash' ? t().clusterCrashes : t().clusterStops;
    case 'ProduceWaiting':
      return waitingSentence(event);
    case 'ProduceAcknowledged':
      return acknowledgedSentence(event, before);
    case 'ProduceRejected':
      return rejectedSentence(event, before);
    case 'ProduceFailed':
      return failedSentence(event, before);
    case 'FollowerFetched':
      return fetchedSentence(event, after);
    case 'FetchRejected':
      return fetchRejectedSentence(event, before);
    case 'LogTruncated':
      return truncatedSentence(event, before);
    case 'IsrChanged':
      return isrChangedSentence(event);
    case 'IsrUnchanged':
      return isrUnchangedSentence(event);
    case 'HighWatermarkAdvanced':
      return highWatermarkSentence(event.to, after);
    case 'LeaderElected':
      return electedSentence(event);
    case 'PromotionRejected':
      return event.error === 'NOT_IN_SYNC_REPLICA'
        ? t().cannotLeadOutside(event.broker, braces(before.partition.isr))
        : t().cannotLeadInside(event.broker, before.partition.highWatermark);
    case 'ReplicaRejoined':
      return t().rejoins(event.broker, after.partition.leaderEpoch);
    case 'ClockAdvanced':
      return event.toMs === event.fromMs
        ? commonSentenceOf(event, before)
        : t().timePasses(commonSentenceOf(event, before));
    case 'RecordsRead':
      return event.records.length === 0
        ? t().readsNothing(event.offset, readableEnd(after))
        : t().reads(quoted(event.records.map(({ value }) => value)), event.offset, event.broker);
    case 'ReadRejected': {
      const { requested, start, end } = event.range;
      return t().readRejected(event.broker, requested, start, end);
    }
    case 'ProducerEpochRegistered':
      return t().epochAnnounced(event.producerId, event.producerEpoch);
    case 'ProducerOpened':
      return t().producerOpened(quoted([event.name]), event.producerId, event.producerEpoch);
    case 'ProducerRejected':
      return t().epochRejected(event.producerId, event.producerEpoch);
    case 'CommandRejected':
      return rejectedCommandSentence(event, before);
    default:
      return commonSentenceOf(event, before);
  }
}

function reopening(event: ClusterOpened, before: ClusterView): string {
  const { leader, leaderEpoch } = before.partition;
  const mark = t().highWatermarkChange(
    event.highWatermarkBefore ?? event.highWatermark,
    event.highWatermark,
  );
  return event.leader !== leader || event.leaderEpoch !== leaderEpoch
    ? t().reopensUnderSaved(event.leader, event.leaderEpoch, braces(event.isr), mark)
    : t().reopens(braces(event.isr), mark);
}

function truncatedSentence(event: LogTruncated, before: ClusterView): string {
  const { broker, to, removed, cause } = event;
  const gone = removedValues(removed);
  switch (cause) {
    case 'fetch':
      return t().truncatedToFetch(broker, before.partition.leader ?? '?', to, gone);
    case 'promotion':
      return t().truncatedToLead(broker, to, gone);
    case 'rejoin':
      return t().truncatedToFollow(broker, to, gone);
    case 'byHand':
      return t().truncatedManually(broker, to, gone);
    case 'divergence':
    case 'highWatermark':
    case 'leaderEnd':
    case 'lostLog':
      throw new TypeError(`only a cluster of processes truncates a log for ${cause}`);
    default:
      return cause satisfies never;
  }
}

function highWatermarkSentence(to: number, after: ClusterView): string {
  const { isr } = after.partition;
  return isr.length === 1 ? t().hwAdvancedAlone(to, isr[0] ?? '?') : t().hwAdvanced(to);
}

function electedSentence(event: EventOf<'LeaderElected'>): string {
  const { leader, leaderEpoch, before, saved } = event;
  return t().elected(leader, leaderEpoch, { stays: leader === before.leader, saved });
}
