import type { Flight } from '#core/flight';
import type { FrameIndex, Ms } from '#core/ids';
import type { Highlight } from '#core/subject';

/**
 * How playback gets from the frame before to a frame: a list of phases, each with one movement. A phase says only where
 * the messages are at its end. It begins where the phase before it ended, or at the frame before, so nothing can jump.
 *
 *     cluster time   500 ms        2 ms       none       none       none
 *                  |---------|-------------|---------|----------|----------|
 *     phase           wait       travel      handle      pause     change
 *
 * The fraction of a position is the share of the playing time that has passed.
 */
export interface Transition {
  /** Playing time at normal speed: the sum over the phases. */
  readonly durationMs: number;
  /** The last phase changes the state, and no other does. The first frame has no phases. */
  readonly phases: readonly Phase[];
  /** What travels or waits at the frame itself, without background traffic. */
  readonly flights: readonly Flight[];
}

export interface Phase {
  readonly kind:
    /** The fetches that wait in a lesson's first frame arrive. */
    | 'lead-in'
    | 'travel'
    /** A response takes its request's place, or a check shows its values or its result. */
    | 'handle'
    | 'pause'
    /** Time passes. During a countdown, a ring fills meanwhile. */
    | 'wait'
    | 'countdown'
    | 'change';
  /** Playing time at normal speed; more than 0. */
  readonly durationMs: number;
  /** Cluster time at its start and at its end. */
  readonly fromMs: Ms;
  readonly toMs: Ms;
  readonly pace: 'slow-motion' | 'fast-forward';
  /** During a refresh of MiniKafka's ISR, how many of the conditions have been evaluated at its end. */
  readonly evaluated?: number;
  /** At its end. */
  readonly flights: readonly Flight[];
}

/** What a lesson says about its playback. */
export interface PlaybackPlan {
  readonly hasLeadIn: boolean;
  /** The cluster time that the lesson covers; Infinity without one. */
  readonly lessonMs: Ms;
  /** Until leader epochs are introduced, the controller accepts a proposal without showing them. */
  readonly showsEpochs: boolean;
  /** The step that a frame leads to. */
  stepAt(frame: FrameIndex): PlannedStep | undefined;
  /** Chooses the flights that are drawn on the way to a frame. The others take no time. Undefined: all are drawn. */
  drawnAt?(frame: FrameIndex): ((flights: readonly Flight[]) => readonly Flight[]) | undefined;
  hurryAt?(frame: FrameIndex): Hurry | undefined;
}

/** How playing gets to a step in time. Stepping by frames and live play are never hurried in this way. */
export interface Hurry {
  /** The transition is sped up to take at most this long. */
  readonly mostMs: number;
  /** The first frame from this one on that is a part of a step's chain. */
  readonly chainAt: FrameIndex;
}

/** The time that playing gives a transition, at normal speed. */
export function playingMs({ durationMs }: Transition, hurry: Hurry | undefined): number {
  return Math.min(durationMs, hurry?.mostMs ?? Infinity);
}

/** The share of its own time that playing gives each phase of a transition. */
export function hurriedShare(transition: Transition, hurry: Hurry | undefined): number {
  return transition.durationMs === 0 ? 1 : playingMs(transition, hurry) / transition.durationMs;
}

export interface PlannedStep {
  readonly firstFrame: FrameIndex;
  /** Without highlights, everything is its subject. */
  readonly highlights: readonly Highlight[];
  /** What is not drawn yet takes no time to move. */
  readonly withheld: readonly Highlight[];
}

export const DEFAULT_PLAN: PlaybackPlan = {
  hasLeadIn: false,
  lessonMs: Infinity,
  showsEpochs: true,
  stepAt: () => undefined,
};

/** The transition with each flight replaced, or left out. */
export function withFlights(
  transition: Transition,
  drawn: (flight: Flight) => Flight | [],
): Transition {
  return {
    ...transition,
    flights: transition.flights.flatMap(drawn),
    phases: transition.phases.map((phase) => ({ ...phase, flights: phase.flights.flatMap(drawn) })),
  };
}

export function transitionWith(phases: readonly Phase[], flights: readonly Flight[]): Transition {
  return { durationMs: phases.reduce((sum, phase) => sum + phase.durationMs, 0), phases, flights };
}
