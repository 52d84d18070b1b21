import { firstIndex } from '../../core/first-index';
import { rejectionOf, type Flight } from '../../core/flight';
import type { Ms } from '../../core/ids';
import type { FramedTransition } from '../../core/message-transition';
import type { MessageView } from '../../core/view';
import type { Frame } from '../frame';
import type { TrackHandle } from '../track-handle';
import type { WaitDuration } from './durations';
import { foregroundOf, type Prominence } from './foreground';
import { changePhase, instantPhase, legsMs, standing, transitionWith } from './phases';
import { faultyLinkOf, flightAt, flightAtRest, flightOf, MIDWAY, stopMsOf } from './route';
import type { FlightLeg, Phase, Transition } from './transition';

/** How long a rejection stays at the requester, in cluster time and within its step. */
const REJECTION_STAYS_MS = 100;
/** Playing time in which a message that a command drops is seen to be lost. */
const LOSS_MS = 600;

/** The transition to a frame of a model with a network, from what happened to its messages. */
export function networkTransition(
  track: TrackHandle,
  frame: Frame,
  waitMs: WaitDuration,
): Transition {
  const { index, before, after } = frame;
  const { travels, effects } = track.traffic({ from: index, to: index + 1 });
  const firstAt = (wanted: number): number =>
    firstIndex(0, travels.length, (at) => (travels[at]?.frame ?? 0) >= wanted);
  const start = firstAt(index);
  const own = index === 0 ? [] : travels.slice(start, firstAt(index + 1));
  const shown = foregroundOf(track, frame, own);

  const stepStart = firstAt(track.stepStarts[frame.step] ?? 0);
  const recent = firstIndex(
    stepStart,
    start,
    (at) => (travels[at]?.nowMs ?? 0) >= after.view.nowMs - REJECTION_STAYS_MS,
  );
  const rejectionsIn = (some: readonly FramedTransition[]): readonly Flight[] =>
    some
      .filter(({ change, message }) => change === 'arrived' && rejectionOf(message) !== null)
      .filter(({ message }) => effects.get(message.id) === true)
      .map(({ message }) => flightOf(message, 1));
  const earlier = rejectionsIn(travels.slice(recent, start));

  const flights = [
    ...after.view.messages
      .filter(({ id }) => shown.has(id))
      .map((message) => flightAtRest(message, after.view)),
    ...earlier,
    ...rejectionsIn(own),
  ];
  if (index === 0) return transitionWith([], flights);

  const builder = new PhaseBuilder(frame, shown, earlier.map(standing), waitMs);
  for (const message of before.view.messages) if (shown.has(message.id)) builder.add(message);
  for (const travel of own) if (shown.has(travel.message.id)) builder.follow(travel);
  return transitionWith(builder.finish(), flights);
}

/**
 * Walks from one frame to the next and starts a phase whenever a message leaves, stops or arrives. Only commands change
 * faults, and each has a frame, so the faults of the frame before hold until the last phase.
 */
class PhaseBuilder {
  private readonly phases: Phase[] = [];
  private readonly inFlight = new Map<number, MessageView>();
  /** Messages that ended at the frame's own time. They stay while the state changes. */
  private readonly landed: FlightLeg[] = [];
  private nowMs: Ms;

  constructor(
    private readonly frame: Frame,
    private readonly shown: ReadonlyMap<number, Prominence>,
    private readonly staying: readonly FlightLeg[],
    private readonly waitMs: WaitDuration,
  ) {
    this.nowMs = frame.before.view.nowMs;
  }

  add(message: MessageView): void {
    this.inFlight.set(message.id, message);
  }

  follow({ message, change, nowMs }: FramedTransition): void {
    if (change === 'retimed' || change === 'handled') return;
    this.advanceTo(nowMs);
    if (change === 'sent') this.add(message);
    else this.end(message, change === 'lost');
  }

  finish(): readonly Phase[] {
    const { before, after } = this.frame;
    this.advanceTo(after.view.nowMs);
    const wasInFlight = new Set(before.view.messages.map(({ id }) => id));
    // A new fault, or the end of one, slides a message to its new place.
    const legs = after.view.messages.flatMap((message): FlightLeg[] => {
      const known = this.inFlight.get(message.id);
      const isNew = message.sentMs === this.nowMs && !wasInFlight.has(message.id);
      if (known === undefined || isNew) return [];
      const end = flightAt(message, after.view, this.nowMs);
      return [{ ...end, progress: this.flight(known).progress, endProgress: end.progress }];
    });
    const isDropped = this.landed.some(({ lost, message }) => lost && wasInFlight.has(message.id));
    const all = [...legs, ...this.staying, ...this.landed];
    return [...this.phases, changePhase(this.frame, all, isDropped ? LOSS_MS : 0)];
  }

  private flight(message: MessageView, nowMs = this.nowMs): Flight {
    return flightAt(message, this.frame.before.view, nowMs);
  }

  private end(message: MessageView, lost: boolean): void {
    const { before, after } = this.frame;
    const { progress } = this.flight(this.inFlight.get(message.id) ?? message);
    this.inFlight.delete(message.id);
    const isCut = faultyLinkOf(message, before.view)?.state === 'cut';
    const lostAt = isCut ? MIDWAY : progress;
    const leg = { ...flightOf(message, progress), lost, endProgress: lost ? lostAt : 1 };
    // The rest of the way takes no cluster time: the link has no delay or is disconnected, or the user delivered it.
    if (leg.endProgress > progress && this.shown.get(message.id) === 'pacing') {
      const others = [...this.inFlight.values()].map((other) => standing(this.flight(other)));
      this.phases.push(instantPhase(this.nowMs, [...others, ...this.staying, ...this.landed, leg]));
    }
    if (this.nowMs === after.view.nowMs) this.landed.push({ ...leg, progress: leg.endProgress });
  }

  private advanceTo(untilMs: Ms): void {
    if (untilMs <= this.nowMs) return;
    const messages = [...this.inFlight.values()];
    const stops = messages.map((message) => stopMsOf(message, this.frame.before.view));
    while (this.nowMs < untilMs) {
      const fromMs = this.nowMs;
      const toMs = stops.reduce((ms, stop) => (stop > fromMs ? Math.min(ms, stop) : ms), untilMs);
      const legs = messages.map((message) => ({
        ...this.flight(message),
        endProgress: this.flight(message, toMs).progress,
      }));
      const pacing = legs.filter(({ message }) => this.shown.get(message.id) === 'pacing');
      const durationMs = Math.max(legsMs(pacing), this.waitMs(toMs - fromMs));
      const pace = durationMs > toMs - fromMs ? 'slow-motion' : 'fast-forward';
      this.phases.push({ durationMs, fromMs, toMs, pace, flights: [...legs, ...this.staying] });
      this.nowMs = toMs;
    }
  }
}
