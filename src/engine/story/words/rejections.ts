import type { EventOf } from '#core/event';
import type { EndPoint } from '#core/ids';
import { brokerOf } from '#core/view';
import { textOf } from '#i18n/phrases';
import { brokersNamed, capitalized, ended, nodeNamed, quoted } from '#i18n/words';
import type { TrackHandle } from '../../track-handle';
import t from '#texts/step-words';
import { stepsBack, type KeyEvent } from '../step';
import { whyWaiting } from '../why-waiting';
import { modelTelling, obstacleOf, type Teller, type Telling } from './telling';

export const tellRejection: Teller = (track, keyEvent) => {
  const { rejection, event, after } = keyEvent;
  const { headline, reasons } =
    event.type === 'RecordRetried'
      ? tellRetry(track, keyEvent, event)
      : modelTelling(track, keyEvent);
  const { error = '' } = rejection ?? {};
  const { leader } = after.view.partition;
  const isMisdirected = error === 'NOT_LEADER_OR_FOLLOWER' && leader !== null && 'broker' in event;
  // The model's own sentence says why a registered leader rejects a hand-made request.
  const misdirection = !isMisdirected
    ? []
    : event.broker !== leader
      ? [t().leaderIs(leader)]
      : event.type === 'RecordRetried'
        ? [t().didNotLeadYet(leader)]
        : [];
  return {
    headline,
    facts: [headline, ...reasons].some((each) => each.includes(error)) ? [] : [t().errorIs(error)],
    reasons: [...misdirection, ...reasons],
  };
};

function tellRetry(
  track: TrackHandle,
  { frame, after }: KeyEvent,
  { broker, brokerError, value }: EventOf<'RecordRetried'>,
): Telling {
  const record = quoted([value]);
  if (brokerError === 'REQUEST_TIMED_OUT') {
    const whyNot = whyWaiting(track, 'producer', frame);
    const reasons = whyNot?.needs === 'action' ? [ended(capitalized(obstacleOf(whyNot)))] : [];
    return { headline: t().timesOut(record, broker), reasons: [...reasons, t().retries] };
  }
  const own = brokerOf(after.view, broker)?.internals;
  const isShort = brokerError.startsWith('NOT_ENOUGH_REPLICAS') && own?.role === 'leader';
  const rule = isShort ? [t().tooFewInSync(own.isr.length, own.minInsyncReplicas)] : [];
  return {
    headline: t().rejectsWrite(broker, record, brokerError),
    reasons: [...rule, t().retries],
  };
}

export const tellFenced: Teller = (track, keyEvent) => {
  const parties = partiesOf(keyEvent);
  const [old, current] = epochsOf(keyEvent);
  if (parties === null || old === undefined || current === undefined)
    return tellRejection(track, keyEvent);
  const receiver = capitalized(nodeNamed(parties.receiver));
  const { senders = [], request } = keyEvent.rejection ?? {};
  const client = parties.request === t().consumerRequest ? t().consumer : t().client;
  const who = senders.length > 0 ? capitalized(brokersNamed(senders.toSorted())) : client;
  const { leader } = keyEvent.after.view.partition;
  // The same broker can lead in several epochs, so a newer epoch does not always mean a new leader.
  const isNewLeader =
    leader !== null && !senders.includes(leader) && leaderIn(track, keyEvent, old) !== leader;
  return {
    headline:
      senders.length > 1 && request === 'fetch'
        ? t().fencedAll(receiver, senders.length)
        : t().fenced(receiver, parties.request),
    facts: [t().epochsDiffer(old, current)],
    reasons: [isNewLeader ? t().senderUnaware(who, leader) : t().senderUnawareOfEpoch(who)],
  };
};

/** The broker that led in an earlier leader epoch, according to the story's key events; null if they do not show it. */
function leaderIn(track: TrackHandle, { frame, partition }: KeyEvent, epoch: number | string) {
  for (const { keyEvents } of stepsBack(track.story, frame)) {
    const ended = keyEvents
      .filter((each) => each.partition === partition)
      .find(({ before }) => before.view.partition.leaderEpoch <= Number(epoch));
    if (ended !== undefined) return ended.before.view.partition.leader;
  }
  return null;
}

/** Who rejected which request. Null for an event that is not the rejection itself, such as the failure of a waiting request. */
function partiesOf({ event }: KeyEvent): { receiver: EndPoint; request: string } | null {
  switch (event.type) {
    case 'AlterPartitionAnswered':
      return { receiver: 'controller', request: t().proposalOf(event.leader) };
    case 'FetchAnswered':
      return { receiver: event.leader, request: t().fetchOf(event.follower) };
    case 'ProduceRejected':
      return { receiver: event.broker, request: t().writeOf(quoted(event.values.slice(0, 1))) };
    case 'ClientAnswered':
      return { receiver: event.broker, request: t().clientRequest };
    case 'ReadReplicaChanged':
      return { receiver: event.broker, request: t().consumerRequest };
    case 'LeaderDiscovered':
      return { receiver: event.source, request: t().consumerRequest };
    default:
      return null;
  }
}

/** The request's leader epoch and the receiver's, which the rule has compared. */
function epochsOf({ event, after }: KeyEvent): readonly (number | string | undefined)[] {
  if (event.type === 'LeaderDiscovered') {
    const consumer = after.view.clients?.consumers.find(({ name }) => name === event.client);
    return [consumer?.lastRejection?.leaderEpoch ?? undefined, event.leaderEpoch];
  }
  const { left, right } = event.why.compared.find(({ holds }) => !holds) ?? {};
  // Report the epochs only if the request's is older, because MiniKafka rejects a newer epoch with the same error.
  return Number(left?.value) < Number(right?.value) ? [left?.value, right?.value] : [];
}

export const tellFailure: Teller = (track, keyEvent) => {
  const { event } = keyEvent;
  if (event.type !== 'CommandNotApplicable') return modelTelling(track, keyEvent);
  return { headline: t().commandSkipped, reasons: [ended(capitalized(textOf(event.reason)))] };
};
