import type { LeaderEpoch, Ms } from '../../core/ids';
import type { MessageView } from '../../core/view';
import type { Moment } from './moment';

/** How the cluster's clock runs on screen. It stands still at a frame, and while a change of state is shown. */
export type Pace = 'slow-motion' | 'fast-forward' | 'still';

/** The request that an error response rejects. */
export interface Rejection {
  /** The request's kind, such as `Fetch`, `Produce` or `AlterPartition`. */
  readonly request: string;
  /** The leader epoch that the request carried; null if it carried none. */
  readonly leaderEpoch: LeaderEpoch | null;
  /** Kafka's name of the error. */
  readonly error: string;
}

/**
 * A message in flight. MiniKafka has no network, so its messages are derived from its events. They use Kafka's kinds
 * (Produce, ProduceReply, Fetch, FetchReply, ClientRequest, ClientReply) and have negative ids, which cannot be selected.
 */
export interface Flight {
  readonly message: MessageView;
  /** From 0 at the sender to 1 at the receiver, without easing. */
  readonly progress: number;
  /** Whether it stands still: held by the user or by its link, or waiting at a paused receiver. */
  readonly held: boolean;
  /** Whether it is being lost. It stops short of the receiver. */
  readonly lost: boolean;
  /** Set on an error response, which travels from the process that rejected the request back to the requester. */
  readonly rejection: Rejection | null;
}

/** What moves at a moment. */
export interface Motion {
  /** The cluster time shown, between the times of the two frames. */
  readonly nowMs: Ms;
  readonly pace: Pace;
  readonly flights: readonly Flight[];
  /** From 0 (the state of `moment.before`) to 1 (that of `moment.frame`), without easing. */
  readonly change: number;
}

/** What moves at a moment. Pure, so that playing, scrubbing and video show the same pictures. */
export function motionOf({ before, frame, progress }: Moment): Motion {
  const toMs = frame.view.nowMs;
  const fromMs = before?.view.nowMs ?? toMs;
  const nowMs = fromMs + (toMs - fromMs) * progress;
  const { messages } = progress < 1 && fromMs < toMs && before !== null ? before.view : frame.view;
  const flights = messages.map((message): Flight => {
    const { sentMs, dueMs, saying, kind } = message;
    const held = dueMs === null || dueMs < nowMs;
    const request = kind.replace(/Reply$/, '');
    return {
      message,
      progress: held ? 0.5 : (nowMs - sentMs) / Math.max(1, dueMs - sentMs),
      held,
      lost: false,
      rejection:
        saying.says === 'error' ? { request, leaderEpoch: null, error: saying.error } : null,
    };
  });
  const pace = flights.length > 0 ? 'slow-motion' : 'fast-forward';
  return {
    nowMs,
    pace: progress === 1 || fromMs === toMs ? 'still' : pace,
    flights,
    change: progress,
  };
}
