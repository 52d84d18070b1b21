import type { EndPoint, FrameIndex, Ms } from '#core/ids';
import type { MessageSummary } from '#core/message-summary';

/** A moment of the run. Steps from frame to frame are even; `at` stands between two where nothing has a frame. */
export interface Spot {
  /** The first frame at which it has happened. */
  readonly frame: FrameIndex;
  readonly at: number;
  readonly ms: Ms;
}

/** A message from its sending to its end. It is on its way at a frame f when sent.frame <= f < end.frame. */
export interface Journey {
  readonly id: number;
  readonly kind: string;
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly summary: MessageSummary;
  readonly sent: Spot;
  /** When it arrives, or would have; null while that is open. */
  readonly due: Spot | null;
  /** When and why it stood, from its first frame on; `to` null: it still stands at the end of the run. */
  readonly wait: {
    readonly from: Spot;
    readonly to: Spot | null;
    /** Held by hand, at a held link, at a paused receiver, or behind an earlier message of its connection. */
    readonly why: 'held' | 'link' | 'paused' | 'order';
  } | null;
  /** Null: on its way at the end of what was replayed. */
  readonly end: (Spot & { readonly how: 'arrived' | 'lost' }) | null;
  /** Whether a frame came of its arrival. */
  readonly hasEffect: boolean;
  /** How many there were like it, between the same two frames. */
  readonly count: number;
}
