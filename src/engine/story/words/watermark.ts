import type { Offset } from '#core/ids';
import { recordsBetween } from '#core/log';
import { brokerOf, type ClusterView } from '#core/view';
import { braces, capitalized, ended, quoted } from '#i18n/words';
import { stepWords as t } from '../messages/step-words';
import { modelTelling, obstacleOf, type Teller } from './telling';

/** A few records by their values, and more by their number. */
export function recordsNamed(values: Parameters<typeof quoted>[0]): string {
  return values.length > 3 ? t().records(values.length) : quoted(values);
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
  const isr = brokerOf(view, leader)?.internals?.isr ?? view.partition.isr;
  const headline =
    kind === 'commit'
      ? t().commits(records, values.length, highWatermark)
      : t().advancesAgain(highWatermark);
  // Under older rules, the watermark can pass a member of the ISR.
  if (isr.some((id) => (brokerOf(view, id)?.log.endOffset ?? 0) < highWatermark))
    return { headline, reasons: modelTelling(track, keyEvent).reasons };
  const reason =
    isr.length === 1
      ? t().leaderAloneHas(leader ?? '?', records)
      : t().isrHas(braces(isr), records);
  return { headline, reasons: [reason, ...(kind === 'commit' ? [t().consumersMayRead] : [])] };
};

export const tellStall: Teller = (track, { frame, after: { view } }) => {
  const { highWatermark } = view.partition;
  const record = quoted(leadersValues(view, highWatermark, highWatermark + 1));
  const whyNot = track.whyNotOf(frame, { kind: 'highWatermark' });
  const obstacle = whyNot && (whyNot.holdUp ?? obstacleOf(whyNot));
  const isOfMember = view.partition.isr.length >= view.settings.minInsyncReplicas;
  return {
    headline: t().stalls(highWatermark, record),
    reasons: [
      ...(obstacle === null ? [] : [ended(capitalized(obstacle))]),
      ...(isOfMember ? [t().needsWholeIsr] : []),
    ],
  };
};
