import type { EndPoint, FrameIndex } from './ids';
import type { MessageView } from './view';
import type { Comparison, Why } from './why';

/** A request and then its response, which the stage draws as one object. */
export interface Flight {
  /** The same for a request and its response, and for all fetches of a follower from one leader. */
  readonly key: string;
  /** The request or the response. */
  readonly message: MessageView;
  readonly state: FlightState;
  /** While it moves: from 0, when it has just been sent, to 1 in front of its receiver. */
  readonly progress: number;
  /** Null unless the check of the request is shown. */
  readonly check: Check | null;
  /** How many like requests it stands for; absent for one. */
  readonly count?: number;
}

/** The id of a fetch that is known only from the state of its broker or its follower. */
export const NO_MESSAGE = -1;

type FlightState =
  | 'moving'
  /** By the user, by its link, or by a paused receiver. */
  | 'held'
  | 'lost'
  /** A fetch that is at its receiver, and has no response yet. */
  | 'waiting'
  /** A request in front of its receiver, before and after the result of its check is shown. */
  | 'checking'
  | 'checked'
  /** The receiver takes it in. No whole frame shows this. */
  | 'delivered'
  /** An error response that has arrived, and stays for the rest of the command. */
  | 'failed';

/** How a receiver decided on a request. */
export interface Check {
  /** Null if the rule compared no numbers. */
  readonly comparison: Comparison | null;
  /** Kafka's name of the error; null if the request was accepted. */
  readonly error: string | null;
}

/**
 * A message that a model without a network implies by an event. It has one of Kafka's kinds and a negative id, and
 * cannot be selected.
 */
export interface ImpliedMessage {
  readonly message: MessageView;
  /** It travels on the way to this frame, requests before responses. */
  readonly travelsAt: FrameIndex;
  /** The frame that shows its effect. If that is a later one, it waits at the receiver until then. */
  readonly landsAt: FrameIndex;
}

/** Whether a message is a response. A response's kind is that of its request, followed by `Reply`. */
export function isResponse({ kind }: MessageView): boolean {
  return kind.endsWith('Reply');
}

/** The kind of a request, or of the request that a response belongs to. */
export function requestKindOf({ kind }: MessageView): string {
  return kind === 'ClientReply' ? 'ClientRequest' : kind.replace('Reply', '');
}

/** Whether a message is a follower's or a consumer's fetch, or the response to one. */
export function isFetch({ kind, summary, handling }: MessageView): boolean {
  return kind.startsWith('Fetch') || (handling?.request ?? summary).says === 'readFrom';
}

export function endsOf(message: MessageView): { requester: EndPoint; receiver: EndPoint } {
  const { from, to } = message;
  return isResponse(message)
    ? { requester: to, receiver: from }
    : { requester: from, receiver: to };
}

/** The error in a response, or null. */
export function errorIn({ summary }: MessageView): string | null {
  return summary.says === 'error' ? summary.error : null;
}

/** A producer can have several requests in flight, which differ in their records. */
export function flightKeyOf(message: MessageView): string {
  const { requester, receiver } = endsOf(message);
  const kind = isFetch(message) ? 'Fetch' : requestKindOf(message);
  const key = `${kind} ${requester} ${receiver} ${message.client ?? ''}`;
  return kind === 'Produce' ? `${key} ${message.records[0]?.value}` : key;
}

/** A rejection shows the comparison that failed. An accepting rule compares the leader epoch first. */
export function checkBy({ compared }: Why, error: string | null): Check {
  const numbers = compared.filter(({ left, right }) =>
    [left, right].every(({ value }) => typeof value === 'number'),
  );
  return { comparison: numbers.find(({ holds }) => error === null || !holds) ?? null, error };
}

/** The check that a message tells of, or null. */
export function checkIn(message: MessageView): Check | null {
  const why = message.handling?.why;
  const error = errorIn(message);
  // The controller has accepted that proposal, and it has completed a reassignment.
  return why === undefined ? null : checkBy(why, error === 'NEW_LEADER_ELECTED' ? null : error);
}
