/** Chooses the messages that a picture shows. */
import { sort } from 'd3';
import { rejectionOf } from '../../../../core/flight';
import type { Internal } from '../../../../core/internals';
import { topicOfMessage, type Topic } from '../../../../core/subject';
import type { MessageView } from '../../../../core/view';
import { flightAtRest, isOnHeldLink } from '../../../../engine/playback/route';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { silentBrokers } from './controller';
import { isAbout, isInAStill, type Emphasis } from './emphasis';
import type { View } from './replicas';

export interface ChosenFlights {
  readonly shown: readonly Flight[];
  /** Those that are only hinted at, so that the user can still act on them. */
  readonly faint: readonly Flight[];
}

export function isProducers({ kind, client }: MessageView, { clients }: View): boolean {
  return (
    kind.startsWith('Produce') || clients?.producers.some(({ name }) => name === client) === true
  );
}

function topicOf(message: MessageView, view: View): Topic {
  if (isProducers(message, view)) return 'produce';
  const topic = topicOfMessage(message);
  return topic === 'fetchResponse' && message.summary.says === 'error' ? 'fetch' : topic;
}

function isOnSubject(message: MessageView, view: View, emphasis: Emphasis): boolean {
  return (
    isAbout(emphasis, topicOf(message, view)) &&
    [message.from, message.to].every(
      (end) => typeof end !== 'number' || emphasis.brokers.includes(end),
    )
  );
}

/** On the way to a step that is about something else, metadata gives way to any other message, and held metadata always. */
function withoutAsides(
  flights: readonly Flight[],
  view: View,
  { use, named }: Emphasis,
): readonly Flight[] {
  if (use !== 'lesson' || named.length === 0 || named.includes('metadata')) return flights;
  const others = flights.filter(({ message }) => message.kind !== 'Metadata');
  return others.length > 0 ? others : flights.filter(({ message }) => !isOnHeldLink(message, view));
}

function isRoutineHeartbeat({ summary }: MessageView): boolean {
  return summary.says === 'alive' || summary.says === 'ok';
}

/** A selected message is drawn even if it is background traffic, as one at the end of a live run may have become. */
function selectedFlights(
  drawn: readonly Flight[],
  { view }: FrameData,
  { selected }: Emphasis,
): readonly Flight[] {
  const message = view.messages.find(({ id }) => id === selected);
  if (message === undefined) return [];
  return [drawn.find((flight) => flight.message.id === selected) ?? flightAtRest(message, view)];
}

/** `flights` are those of the moment: of a phase of the transition, or of the frame at rest. */
export function chooseFlights(given: {
  frame: FrameData;
  view: View;
  flights: readonly Flight[];
  emphasis: Emphasis;
  internals: readonly Internal[];
  /** The messages that have arrived since a lesson's last still. */
  arrivals?: readonly MessageView[];
}): ChosenFlights {
  const { frame, view, flights, emphasis, internals } = given;
  const drawn = flights.filter(
    ({ message }) =>
      (!isRoutineHeartbeat(message) || internals.includes('sessions')) &&
      (!message.kind.startsWith('ClientMetadata') || internals.includes('metadataLog')),
  );
  const withHeartbeats = (shown: readonly Flight[]): readonly Flight[] => [
    ...shown,
    ...heartbeats(view, emphasis).filter(
      ({ message: { from } }) =>
        !shown.some(({ message }) => message.from === from && message.to === 'controller'),
    ),
  ];
  if (emphasis.ends.length > 0) return onTheWay(withHeartbeats(drawn), given);
  if (!emphasis.isAtRest)
    return { shown: withHeartbeats(withoutAsides(drawn, view, emphasis)), faint: [] };

  const matters = ({ message }: Flight): boolean => isOnSubject(message, view, emphasis);
  const travelling = drawn.filter(({ progress }) => progress < 1);
  const selected = selectedFlights(drawn, frame, emphasis);
  const beside = (shown: readonly Flight[]): readonly Flight[] =>
    travelling.filter((flight) => !shown.includes(flight));
  if (selected.length > 0 && !emphasis.isComplete)
    return { shown: selected, faint: beside(selected) };
  const onSubject = travelling.filter((flight) => !emphasis.isFocused || matters(flight));
  const shown = [...new Set([...onSubject, ...selected])];
  // A still keeps the last message of each exchange, so that it shows why the state has changed.
  const exchangeOf = ({ message }: Flight): string =>
    [topicOf(message, view), ...[message.from, message.to].sort()].join();
  const ended = [
    ...drawn.filter(({ progress }) => progress === 1),
    ...frame.subject.arrivals.filter((message) => !isRoutineHeartbeat(message)).map(arrived),
    ...(frame.transition.phases.at(-1)?.flights.filter(({ lost }) => lost) ?? []),
  ];
  const telling = ended.filter((flight) => matters(flight) && isStillTelling(flight.message, view));
  const latest = new Map(telling.map((flight) => [exchangeOf(flight), flight]));
  for (const flight of shown) latest.delete(exchangeOf(flight));
  return {
    shown: withHeartbeats([...latest.values(), ...shown]),
    faint: emphasis.use === 'free play' ? beside(shown) : [],
  };
}

/**
 * Between two stills. A message of the still ahead stays once it has arrived. One that is in neither still is drawn
 * only if it moves, and only faintly if it would raise a question that the step does not answer.
 */
function onTheWay(
  flights: readonly Flight[],
  { view, emphasis, arrivals = [] }: Parameters<typeof chooseFlights>[0],
): ChosenFlights {
  const ahead = emphasis.ends[0]?.emphasis ?? emphasis;
  const isKept = ({ message }: Flight): boolean => isInAStill(emphasis, `message ${message.id}`);
  const moving = flights.filter((flight) => {
    const { message, held, lost } = flight;
    if (message.id <= HEARTBEAT_IDS) return lost ? isKept(flight) : isAhead(message, emphasis);
    // An operator has no card for its response to go to.
    return (
      isKept(flight) || !(held || isOnHeldLink(message, view) || message.summary.says === 'done')
    );
  });
  const ended = arrivals
    .filter((message) => isAhead(message, emphasis))
    .filter(({ id }) => !flights.some(({ message }) => message.id === id))
    .map(arrived);
  const isAside = (flight: Flight): boolean =>
    !isKept(flight) &&
    !isOnSubject(flight.message, view, ahead) &&
    (flight.lost || ['error', 'metadata'].includes(flight.message.summary.says));
  const rankOf = (flight: Flight): number =>
    isAhead(flight.message, emphasis) ? 0 : isOnSubject(flight.message, view, ahead) ? 1 : 2;
  return {
    shown: sort([...ended, ...moving.filter((flight) => !isAside(flight))], rankOf),
    faint: moving.filter(isAside),
  };
}

/** Whether the still that playback is heading for has a message. */
export function isAhead({ id }: MessageView, { ends }: Emphasis): boolean {
  return ends[0]?.marks.includes(`message ${id}`) === true;
}

/** An operator's request says more than the word that it is done, and a redirect is obsolete once its replica has left the ISR. */
function isStillTelling({ summary }: MessageView, { partition }: View): boolean {
  return summary.says === 'readReplica'
    ? partition.isr.includes(summary.broker)
    : summary.says !== 'done';
}

function arrived(message: MessageView): Flight {
  return { message, progress: 1, held: false, lost: false, rejection: rejectionOf(message) };
}

/** Below every id of a real or an implied message. */
const HEARTBEAT_IDS = -(2 ** 40);

export function isMissingHeartbeat({ message, lost }: Flight): boolean {
  return lost && message.id <= HEARTBEAT_IDS;
}

/** Heartbeats are too frequent and too brief to be caught in flight, so each broker's are drawn as one standing arrow. */
function heartbeats(view: View, emphasis: Emphasis): readonly Flight[] {
  const { controller } = view;
  if (controller === null || !emphasis.added.includes('heartbeats')) return [];
  const silent = silentBrokers(view);
  return view.brokers
    .filter(({ brokerId }) => !emphasis.isFocused || emphasis.brokers.includes(brokerId))
    .flatMap(({ brokerId: from, state }) => {
      const lost =
        state !== 'running' ||
        silent.includes(from) ||
        view.links.some(
          (link) => link.from === from && link.to === 'controller' && link.state !== 'open',
        );
      // The controller no longer waits for a broker that it has fenced.
      if (lost && controller.brokers.some(({ brokerId, fenced }) => brokerId === from && fenced))
        return [];
      const message: MessageView = {
        id: HEARTBEAT_IDS - from,
        kind: 'Heartbeat',
        from,
        to: 'controller',
        sentMs: view.nowMs,
        dueMs: view.nowMs,
        summary: { says: 'alive' },
        records: [],
      };
      return { ...arrived(message), lost };
    });
}
