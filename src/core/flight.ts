import type { FrameIndex, LeaderEpoch } from './ids';
import type { MessageView } from './view';

/** The request that an error response rejects. */
export interface Rejection {
  /** The request's kind, such as `Fetch`, `Produce` or `AlterPartition`. */
  readonly request: string;
  /** The leader epoch that the request carried; null if it carried none. */
  readonly leaderEpoch: LeaderEpoch | null;
  /** Kafka's name of the error. */
  readonly error: string;
}

/** A message in flight, as it is drawn. */
export interface Flight {
  readonly message: MessageView;
  /** From 0 at the sender to 1 at the receiver, without easing. */
  readonly progress: number;
  /** Whether it stands still: held by the user or by its link, or waiting at a paused receiver. */
  readonly held: boolean;
  /** Whether it is being lost. It stops short of the receiver. */
  readonly lost: boolean;
  /**
   * Set on an error response, which travels from the process that rejected the request back to the requester. It stays
   * there, at progress 1, for a moment of cluster time, so that the frame of its arrival shows it.
   */
  readonly rejection: Rejection | null;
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

/** What a message rejects; null unless it is an error response. A lost connection is not a rejection. */
export function rejectionOf({ kind, summary, requestLeaderEpoch }: MessageView): Rejection | null {
  if (summary.says !== 'error' || summary.error === 'CONNECTION_LOST') return null;
  return {
    request: kind === 'ClientReply' ? 'ClientRequest' : kind.replace(/Reply$/, ''),
    leaderEpoch: requestLeaderEpoch ?? null,
    error: summary.error,
  };
}
