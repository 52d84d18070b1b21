import type { BrokerId, Offset } from '#core/ids';
import { recordsBetween } from '#core/log';
import { brokerOf, type ClusterView } from '#core/view';
import { braces, capitalized, ended, quoted, brokersNamed } from '#i18n/words';
import { holdersIn } from '../key-events';
import t from '#texts/step-words';
import { modelTelling, obstacleOf, type Teller } from './telling';

const NAMED_MAX = 3;

/** Names a few records by their values, and a larger number of records only by their count. */
export function recordsNamed(values: Parameters<typeof quoted>[0]): string {
  return values.length > NAMED_MAX ? t().records(values.length) : quoted(values);
}

function leadersValues(view: ClusterView, from: Offset, to: Offset) {
  const log = brokerOf(view, view.partition.leader)?.log;
  if (log === undefined) return [];
  return recordsBetween(log, { from, to: Math.min(to, log.endOffset) }).map(({ value }) => value);
}

export const tellAdvance: Teller = (track, keyEvent) => {
  const { kind, before, after } = keyEvent;
  const { view } = after;
  const { leader, highWatermark } = view.partition;
  const values = leadersValues(view, before.view.partition.highWatermark, highWatermark);
  const records = recordsNamed(values);
  const hasAll = (ids: readonly BrokerId[]): boolean =>
    ids.every((id) => (brokerOf(view, id)?.log.endOffset ?? 0) >= highWatermark);
  // Prefer the controller's ISR, which the picture shows, although the leader may not know of it yet.
  const isr = [view.partition.isr, brokerOf(view, leader)?.internals?.isr ?? []].find(
    (ids) => ids.length > 0 && hasAll(ids),
  );
  const headline =
    kind === 'commit'
      ? t().commits(records, values.length, highWatermark)
      : t().advancesAgain(highWatermark);
  // Under older rules, the watermark can pass a member of the ISR.
  if (isr === undefined) return { headline, reasons: modelTelling(track, keyEvent).reasons };
  const waiting = values.length > NAMED_MAX ? t().newRecords(values.length) : records;
  const reason =
    isr.length === 1
      ? t().leaderAloneHas(leader ?? '?', waiting)
      : t().isrHas(braces(isr), waiting);
  return { headline, reasons: [reason, ...(kind === 'commit' ? [t().consumersMayRead] : [])] };
};

export const tellStall: Teller = (track, { frame, after: { view, history } }) => {
  const { leader, highWatermark } = view.partition;
  const record = quoted(leadersValues(view, highWatermark, highWatermark + 1));
  const whyNot = track.whyNotOf(frame, { kind: 'highWatermark' });
  const obstacle = whyNot && (whyNot.holdUp ?? obstacleOf(whyNot));
  const isr = brokerOf(view, leader)?.internals?.isr ?? view.partition.isr;
  const holders = isr.length < view.settings.minInsyncReplicas ? [] : holdersIn(view);
  const members = holders.filter((id) => isr.includes(id));
  const isAcksOne = view.clients?.producers.some(({ settings }) => settings.acks === '1') === true;
  const isOfJoiner = members.length === 0 && isr.length >= view.settings.minInsyncReplicas;
  // A new leader's watermark can be behind what its predecessor had committed.
  const isCommitted = highWatermark < history.committed.end;
  return {
    headline: isCommitted ? t().stallsBehind(highWatermark) : t().stalls(highWatermark, record),
    facts: isAcksOne && !isCommitted ? [t().acknowledgedAnyway] : [],
    reasons: [
      ...(members.length > 1 ? [t().waitsFor(brokersNamed(members))] : []),
      ...(obstacle === null ? [] : [ended(capitalized(obstacle))]),
      ...(members.length === 1 ? [t().needsWholeIsr] : []),
      ...(isOfJoiner && isr.length < view.partition.replicas.length ? [t().waitsForJoiner] : []),
    ],
  };
};
