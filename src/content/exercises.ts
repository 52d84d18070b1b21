import type { Command } from '#core/command';
import type { SimulationEvent } from '#core/event';
import type { Situation } from '#core/invariant';
import { isrConditionsOf } from '#core/isr-conditions';
import type { BrokerView, ClusterView } from '#core/view';
import type { Exercise } from '#lessons/exercise';

const closeIsNotEnough: Exercise = {
  id: 'close-is-not-enough',
  number: '1',
  title: 'Why low lag is not enough to rejoin the ISR',
  task: 'Keep a follower out of the ISR even though its lag is within the limit and it has fetched recently. Only the third condition, reaching the high watermark, may fail.',
  hint: 'Raise the lag limit to 1, which starts a new run. A follower may now be one record behind. Call append(), and then remove_from_isr(2). What happens to the high watermark, and what does refresh_isr() decide?',
  answer:
    'Low lag does not prove that a follower has every committed record, or that it has fetched recently. While the follower is out of the ISR, the high watermark can move past the end of its log. If the follower rejoined then, an ISR member would be missing records that consumers may already have read. That is why a follower also needs LEO ≥ HW.',
  modelId: 'minikafka',
  scenarioId: 'shrink-recover-fence',
  solvedBy: ({ event, before, after, commandNumber, commands }) => {
    const computed = computedFrom(event, { before, after }, commands[commandNumber - 1]);
    return computed !== null && followersOf(computed).some((one) => onlyUncovered(computed, one));
  },
};

/** The view from which this event's refresh computes the ISR; null when it computes none. */
function computedFrom(
  event: SimulationEvent,
  around: { before: Situation; after: Situation },
  command: Command | undefined,
): ClusterView | null {
  if (event.type === 'IsrChanged' || event.type === 'IsrUnchanged') {
    return event.cause === 'refresh' || event.cause === 'fetch' ? around.before.view : null;
  }
  // The last visit of a round: its refresh follows, and says nothing when the ISR stays.
  if (event.type !== 'FollowerFetched' || event.fetchTimeMs === null) return null;
  const only = command?.type === 'fetchFollowers' ? command.only : undefined;
  const visited = followersOf(around.after.view).filter(
    ({ brokerId }) => only === undefined || only.includes(brokerId),
  );
  return visited.at(-1)?.brokerId === event.broker ? around.after.view : null;
}

function followersOf(view: ClusterView): readonly BrokerView[] {
  return view.brokers.filter(({ brokerId }) => brokerId !== view.partition.leader);
}

function onlyUncovered(view: ClusterView, follower: BrokerView): boolean {
  const met = isrConditionsOf(view, follower.brokerId);
  return met !== null && met.close.holds && met.recent.holds && !met.committed.holds;
}

const minimumOfOne: Exercise = {
  id: 'minimum-of-one',
  number: '2',
  title: 'acks=all with min.insync.replicas=1',
  task: 'Repeat the experiment with min.insync.replicas=1. Make a prediction first: is “two”, sent with acks=all, still rejected? You are done when your run shows what happens to that record while broker 1 is the only ISR member.',
  hint: 'Lower the minimum of the ISR to 1, which starts a new run. Call append() with acks=1, then refresh_isr(), and then append() with acks=all.',
  answer:
    'The record is accepted. The ISR has one member, which now satisfies min.insync.replicas, so the check before the append passes. The request waits only for the leader, so it is acknowledged in the same step. This is allowed, but the record has only one copy.',
  modelId: 'minikafka',
  scenarioId: 'shrink-recover-fence',
  solvedBy: ({ event, after, config }) => {
    const { leader, isr } = after.view.partition;
    return (
      config.minInsyncReplicas === 1 &&
      config.brokers.length > 1 &&
      event.type === 'ProduceAcknowledged' &&
      event.acks === 'all' &&
      !event.duplicate &&
      event.baseOffset !== null &&
      after.history.produceRequests.promises.size >= 2 &&
      isr.length === 1 &&
      isr[0] === leader
    );
  },
};

const failureAfterAppend: Exercise = {
  id: 'failure-after-append',
  number: '3',
  title: 'Make acks=all fail after the append',
  task: 'Make a produce request with acks=all fail with NOT_ENOUGH_REPLICAS_AFTER_APPEND. Then find out what happened to its record.',
  hint: 'The leader has to accept the request first, so the ISR must be large enough. Call fetch_followers_once() to bring broker 2 back, and then append() with acks=all. While that request is waiting, call remove_from_isr() for the follower.',
  answer:
    'Produce with acks=all while the ISR is {1, 2} and min.insync.replicas is 2. The leader appends the record and waits for broker 2. Now remove broker 2 from the ISR, and the request fails because the ISR is too small. The record stays in the leader’s log, and consumers can even read it. An error does not prove that nothing was written.',
  modelId: 'minikafka',
  scenarioId: 'shrink-recover-fence',
  solvedBy: ({ event }) =>
    event.type === 'ProduceFailed' && event.error === 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
};

/** The chapter's exercises, in its order. */
export const exercises: readonly Exercise[] = [closeIsNotEnough, minimumOfOne, failureAfterAppend];
