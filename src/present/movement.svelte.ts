import type { RunContext } from '#app/run/context';
import { JUST_STARTED, STILL_MS } from '#app/run/pacing';
import { SLIDER_MAX, stepSlider } from '#app/run/step-slider';
import { legsOf, longestMovementMs, type Span } from './legs';
import { stopsOf } from '#cues/stops';
import type { MovementState } from './window-messages';

/** How long the caption of an omitted step stays before a question takes its place. */
const BEFORE_QUESTION_MS = 3_000;

/** The last movement on a presentation's stage, which can be played, paused, scrubbed and replayed. */
export class Movement {
  private last = $state.raw<{ state: MovementState | null; departures: number } | null>(null);

  /** Null once something else, such as a URL, has moved the playhead away. */
  private readonly current: MovementState | null = $derived.by(() => {
    const { state } = this;
    const { session, player } = this.context;
    if (state === null || session.run === null) return null;
    const isWithin = state.from <= session.position && session.position <= state.to;
    return isWithin || (player.playing && player.target === state.to) ? state : null;
  });
  /** It ends at the current stop. */
  readonly span: Span = $derived.by(() =>
    this.current !== null && this.current.from < this.current.to
      ? this.current
      : this.spanTo(this.current?.to ?? this.context.session.index),
  );
  readonly isEmpty: boolean = $derived(this.span.from === this.span.to);

  constructor(private readonly context: Pick<RunContext, 'session' | 'player'>) {}

  /** Null after a jump, and once another run has been opened. */
  get state(): MovementState | null {
    return this.last?.departures === this.context.session.departures ? this.last.state : null;
  }

  private set state(state: MovementState | null) {
    this.last = { state, departures: this.context.session.departures };
  }

  /** Whether it was paused or scrubbed, and rests before its end. */
  get isPaused(): boolean {
    return this.current?.start === null && this.context.player.target < this.current.to;
  }

  /** The frame of the stop that was asked for last. */
  get target(): number {
    return this.isPaused ? this.span.to : this.context.player.target;
  }

  playTo(to: number, { asks = false } = {}): void {
    const { target } = this;
    if (to === target) return;
    const start = this.context.session.wanted;
    const span = to > target ? { from: target, to } : this.spanTo(to);
    this.play({ ...span, start, asks, replays: 0 });
  }

  /** Fast-forwards what is left. */
  hurry(): void {
    const { target } = this;
    this.play({
      from: target,
      to: target,
      start: this.context.session.wanted,
      asks: false,
      replays: 0,
    });
  }

  jumpTo(frame: number): void {
    this.state = null;
    this.context.player.seek(frame);
  }

  replay(): void {
    if (!this.isEmpty) this.playFrom(this.span.from + JUST_STARTED);
  }

  resume(): void {
    this.playFrom(this.context.session.wanted);
  }

  pause(): void {
    this.restAt(this.context.session.wanted);
  }

  /** Outside this movement, the one that leads through the position takes its place. */
  scrubTo(position: number): void {
    const { run, lastFrame } = this.context.session;
    const to = stopsOf(run).find(({ frame }) => frame >= position)?.frame ?? lastFrame;
    const isWithin = this.span.from < position && position <= this.span.to;
    this.restAt(position, isWithin ? this.span : this.spanTo(to));
  }

  scrubBy(direction: -1 | 1): void {
    const { session } = this.context;
    if (this.isEmpty) return;
    const { valueAt, positionAt } = stepSlider(this.span, session.overview?.playing.times);
    this.restAt(positionAt(Math.max(0, valueAt(session.wanted) + (direction * SLIDER_MAX) / 20)));
  }

  /** Does what the other window does. `frame` is where that one is, or is playing to. */
  follow(state: MovementState | null, frame: number, { plays }: { plays: boolean }): void {
    const { session, player } = this.context;
    const isNew = JSON.stringify(state) !== JSON.stringify(this.state);
    this.state = state;
    if (plays && isNew && state?.to === frame && state.start !== null) {
      // Two windows are never at quite the same point of a movement.
      this.play(state, player.playing && state.replays === 0 ? session.wanted : state.start);
    } else if (isNew || !player.playing || frame !== player.target) player.seek(frame);
  }

  private spanTo(to: number): Span {
    const before = stopsOf(this.context.session.run).findLast(({ frame }) => frame < to);
    return { from: before?.frame ?? 0, to };
  }

  private get resting(): MovementState {
    return { asks: false, replays: 0, ...this.span, start: null };
  }

  private restAt(position: number, { from, to } = this.span): void {
    this.state = { ...this.resting, from, to };
    this.context.player.seek(Math.min(to, Math.max(from + JUST_STARTED, position)));
  }

  private playFrom(start: number): void {
    const { resting } = this;
    this.play({ ...resting, start, replays: resting.replays + 1 });
  }

  private play(state: MovementState, start = state.start ?? state.from): void {
    const { session, player } = this.context;
    const { run, catalogue } = session;
    const steps = run?.steps.map(({ frame }) => frame) ?? [];
    const legs = legsOf({ ...state, start }, steps, {
      leastMs: state.asks && steps.includes(state.to) ? BEFORE_QUESTION_MS : 0,
      mostMs: longestMovementMs(run, catalogue),
    });
    // A replay first rests on its start, which is all that reduced motion shows of the way.
    const isReplay = state.replays > 0 && start === state.from + JUST_STARTED;
    const still = { frame: start, pace: 'normal', leastMs: STILL_MS, mostMs: STILL_MS } as const;
    this.state = state;
    player.playLegs(start, isReplay ? [still, ...legs] : legs);
  }
}
