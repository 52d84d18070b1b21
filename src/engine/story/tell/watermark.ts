/** Commits, stalls, long waits and results. */
import { openWaits } from '#core/harms';
import type { BrokerId, Offset } from '#core/ids';
import { emptyLog, firstDifference, recordsBetween } from '#core/log';
import { brokerOf, type ClusterView } from '#core/view';
import { commitBlockers, present, readBlockers, writeBlockers } from '../blockers';
import { requestHindrance } from '../hindrances';
import { pauseEndedBy, RESUMED } from '../key-events';
import { ownEvent, type Teller } from './telling';

function leadersValues(view: ClusterView, from: Offset, to: Offset) {
  const log = brokerOf(view, view.partition.leader)?.log;
  if (log === undefined) return [];
  return recordsBetween(log, { from, to: Math.min(to, log.endOffset) }).map(({ value }) => value);
}

export const tellAdvance: Teller = (_, keyEvent) => {
  const { kind, before, after } = keyEvent;
  const { view } = after;
  const { leader, highWatermark } = view.partition;
  const from = before.view.partition.highWatermark;
  const values = leadersValues(view, from, highWatermark);
  const logOf = (id: BrokerId | null) => brokerOf(view, id)?.log ?? emptyLog();
  const hasAll = (ids: readonly BrokerId[]): boolean =>
    ids
      .map(logOf)
      .every(
        (log) =>
          log.endOffset >= highWatermark &&
          firstDifference(log, logOf(leader), from, highWatermark) === null,
      );
  // Prefer the controller's ISR, which the picture shows, although the leader may not know of it yet.
  const isr = [view.partition.isr, brokerOf(view, leader)?.internals?.isr ?? []].find(
    (ids) => ids.length > 0 && hasAll(ids),
  );
  // Under older rules, the watermark can pass a member of the ISR, which the model's own sentence explains.
  if (isr === undefined || values.length === 0) return { happened: [ownEvent(keyEvent)] };
  return {
    happened: [
      kind === 'commit'
        ? { type: 'committed', values, highWatermark }
        : { type: 'advanced', highWatermark },
      { type: 'replicated', isr, values },
    ],
  };
};

/** The result of a command, or the end of a long pause in writes. */
export const tellResult: Teller = (_, keyEvent) => {
  const { key, event } = keyEvent;
  if (key === RESUMED) return { happened: [{ type: 'resumed', ms: pauseEndedBy(keyEvent) }] };
  return {
    happened: [ownEvent(keyEvent)],
    statesIn: ({ view }) =>
      present(event.type === 'MessageChanged' && requestHindrance(view, event.to)),
  };
};

export const tellStall: Teller = (_, { after }) => {
  const { highWatermark } = after.view.partition;
  // A new leader's watermark can be behind what its predecessor had committed.
  const isCommitted = highWatermark < after.history.committed.end;
  const values = isCommitted ? [] : leadersValues(after.view, highWatermark, highWatermark + 1);
  return {
    happened: [{ type: 'stalled', highWatermark, values }],
    statesIn: ({ view, history: { harms, committed } }) =>
      present(
        ...commitBlockers(view),
        harms.acknowledgedEnd > Math.max(committed.end, view.partition.highWatermark) && {
          type: 'writtenUncommitted',
        },
      ),
  };
};

export const tellWait: Teller = (_, { key, partition }) => {
  const kind = key === 'stuck' ? 'stuck' : 'paused';
  return {
    happened: [],
    statesIn: ({ view, history }) =>
      openWaits(history.harms, view).some((wait) => wait.kind === kind)
        ? [
            { type: 'waiting', kind },
            ...(kind === 'paused' ? writeBlockers(view) : readBlockers(view, partition ?? 0)),
          ]
        : [],
  };
};
