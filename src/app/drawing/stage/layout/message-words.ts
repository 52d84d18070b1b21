/** The labels, descriptions and colours of messages. */
import type { MetadataRecord } from '#core/controller-view';
import { endsOf, errorIn, NO_MESSAGE, requestKindOf, type Flight } from '#core/flight';
import type { Selection } from '#core/model';
import { highlightOfMessage } from '#core/subject';
import type { MessageView, FrameView } from '#core/view';
import {
  capitalized,
  ended,
  paragraph,
  messageNamed,
  nodeNamed,
  quoted,
  series,
} from '#i18n/words';
import { labelText } from '#models/kafka/narration/message-label';
import stage from '#texts/stage';
import t from '#texts/traffic';
import { isAbout, type Emphasis } from './emphasis';
import type { Tone } from './labels';

export function clientOf(
  { kind, client }: MessageView,
  { clients }: FrameView,
): 'producer' | 'consumer' {
  const isProducers = clients?.producers.some(({ name }) => name === client) === true;
  return isProducers || !kind.startsWith('Client') ? 'producer' : 'consumer';
}

export function isOnSubject({ message, state }: Flight, emphasis: Emphasis): boolean {
  return (
    isAbout(
      emphasis,
      state === 'waiting' && endsOf(message).requester !== 'client'
        ? 'fetch'
        : highlightOfMessage(message),
    ) &&
    [message.from, message.to].every(
      (end) => typeof end !== 'number' || emphasis.brokers.includes(end),
    )
  );
}

/** A request's priority where several compete for one position. The lowest rank wins. */
export function rankOf(flight: Flight, emphasis: Emphasis): number {
  const { message, check, state } = flight;
  const isAside = message.kind === 'Metadata' || state === 'waiting';
  return [
    message.id === emphasis.selected,
    check !== null,
    isOnSubject(flight, emphasis) && !isAside,
    !isAside,
    true,
  ].indexOf(true);
}

/** Whether a request's check is being shown. The check of an accepted request ends once its response has left. */
export function isChecked({ check, state, progress }: Flight): boolean {
  if (check === null || state === 'delivered') return false;
  return check.error !== null || state.startsWith('check') || progress < 0.2;
}

export function toneOf({ message, state, check }: Flight): Tone {
  if (state === 'checking') return 'ink';
  if (state === 'lost' || (check === null ? errorIn(message) : check.error) !== null) return 'bad';
  if (state === 'held') return 'warn';
  return check !== null || message.summary.says === 'appended' ? 'ok' : 'ink';
}

/** What a click on a message selects. A fetch that has no message id selects its broker, its parked fetch or the consumer. */
export function selectionOf({ message, state }: Flight): Selection {
  const { id, from, to } = message;
  if (id !== NO_MESSAGE) return { kind: 'message', message: id };
  if (state === 'lost' && typeof from === 'number') return { kind: 'broker', broker: from };
  return typeof from === 'number' && typeof to === 'number'
    ? { kind: 'parkedFetch', broker: to, follower: from }
    : { kind: 'client', role: 'consumer' };
}

/** The words for a lost or held message. A held message also counts the messages of its kind that are queued on its link. */
export function faultWords(
  { message, state }: Pick<Flight, 'message' | 'state'>,
  view: FrameView,
): readonly string[] {
  if (state !== 'held') return state === 'lost' ? [t().lost] : [];
  const { length } = view.messages.filter(
    ({ kind, from, to }) => kind === message.kind && from === message.from && to === message.to,
  );
  return [length > 1 ? t().heldMany(length) : t().held];
}

/** The tooltip and accessible name of a message. `offset` is the offset that a waiting fetch asks for. */
export function describeFlight(flight: Flight, view: FrameView, offset = 0): string {
  const epoch = flight.message.requestLeaderEpoch ?? view.partition.leaderEpoch;
  const words = flightWords(flight, view, offset);
  return epoch === view.partition.leaderEpoch
    ? words
    : paragraph([ended(words.replace(/[.。]$/, '')), t().carriesEpoch(epoch)]);
}

function flightWords({ message, state, check }: Flight, view: FrameView, offset: number): string {
  const { kind, from, to, summary } = message;
  const ends = endsOf(message);
  const [requester, receiver] = [nodeNamed(ends.requester), nodeNamed(ends.receiver)];
  if (state === 'waiting') return t().waitingFetch(requester, receiver, offset);
  if (typeof check?.error === 'string' && !['checking', 'held', 'lost'].includes(state))
    return capitalized(
      t().rejection(receiver, requester, messageNamed(requestKindOf(message)), check.error),
    );
  const content = [labelText(summary), ...faultWords({ message, state }, view)];
  return t().message(messageNamed(kind), nodeNamed(from), nodeNamed(to), series(content));
}

/** The lines of a message's label. Where space is short, only the first line is shown. */
export function wordsOf(
  message: MessageView,
  emphasis: Emphasis,
  view: FrameView,
): readonly string[] {
  const isDetailed = emphasis.isComplete;
  const showsSequences = emphasis.added.includes('sequenceNumbers');
  const { kind, summary, records } = message;
  const values = quoted(records.slice(0, 4).map(({ value }) => value));
  const stamp = showsSequences ? records[0]?.producer : undefined;
  const sequence = stamp === undefined ? [] : [t().sequence(stamp.sequence)];
  switch (summary.says) {
    case 'fetchFrom': {
      const lastEpoch = summary.lastFetchedEpoch ?? summary.leaderEpoch;
      const showsLast =
        isAbout(emphasis, 'leaderEpoch', 'truncation') && lastEpoch < summary.leaderEpoch;
      return [t().fetch(summary.offset), ...(showsLast ? [t().lastFetchedEpoch(lastEpoch)] : [])];
    }
    case 'reply': {
      const watermark = summary.highWatermark < 0 ? [] : [t().highWatermark(summary.highWatermark)];
      if (summary.count > 0) return [t().fetchResponse, ...(isDetailed ? watermark : [])];
      return [t().emptyFetchResponse, ...(view.capabilities.network ? watermark : [])];
    }
    case 'diverging': {
      const { epoch, offset } = summary;
      return [epoch === null ? t().diverges(offset) : t().epochEnds(epoch, offset)];
    }
    case 'records':
      return [t().produce, ...sequence];
    case 'appended':
      return summary.offset === null || !(isDetailed || showsSequences)
        ? [t().acknowledged]
        : [t().acknowledged, t().appended(values, summary.offset)];
    case 'readFrom':
      return [t().read(summary.offset)];
    case 'metadata':
      return [metadataWords(summary.end, message, view)];
    case 'error':
      return [t().responseTo(requestKindOf(message))];
    case 'ask':
      return [summary.api];
    case 'answer':
      return [t().response];
    case 'preferred':
    case 'unclean':
      // An operator has no card, so the first line, which is always shown, names the sender.
      return [t().byOperator, t()[`${summary.says}Election`]];
    case 'readReplica':
      return [t().readFromBroker(summary.broker)];
    case 'alive':
      return [t().heartbeat];
    default: {
      const api = kind.replace(/Reply$/, '');
      const name = api === kind ? api : t().responseTo(api);
      return ['ok', 'register'].includes(summary.says) ? [name] : [name, labelText(summary)];
    }
  }
}

/** The label of a metadata update: the last record before the offset `end`. Of records written together, the partition's is named. */
function metadataWords(end: number, { sentMs }: MessageView, { controller }: FrameView): string {
  const known = controller?.records.filter(({ offset }) => offset < end) ?? [];
  const last = known.at(-1);
  // The view of one partition lacks the other partitions' records. If the update may be one of those, the label stays general.
  if (last === undefined || (last.offset < end - 1 && last.writtenMs < sentMs))
    return t().newMetadata;
  const partitions = known.filter(({ change }) => change.kind === 'partition');
  const [newest, former] = partitions.toReversed();
  const { change } = newest?.writtenMs === last.writtenMs ? newest : last;
  if (change.kind === 'config') return `${change.name}=${change.value}`;
  if (change.kind === 'broker') return t()[`${change.change}Broker`](change.broker);
  const { leader, isr } = change.registration;
  if (leader === leaderIn(former, leader)) return t().newIsr(series(isr) || stage().none);
  return leader === null ? t().noLeader : t().newLeader(leader);
}

function leaderIn(record: MetadataRecord | undefined, otherwise: number | null): number | null {
  return record?.change.kind === 'partition' ? record.change.registration.leader : otherwise;
}
