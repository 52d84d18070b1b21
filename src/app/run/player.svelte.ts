import { untrack } from 'svelte';
import { JUST_STARTED, nextPaint, PAINT_MAX_MS, STILL_MS, wait } from './pacing';
import { nearestFrame, type Playable } from './playable';

/** The playing speeds that the keys 1 to 5 select, as multiples of normal speed. */
export const SPEEDS = [0.5, 1, 2, 4, 8] as const;

/** A fast-forward plays at most this many frames and skips the earlier ones, because loading them would take too long. */
const FAST_FORWARD_FRAMES = 300;

/** Number of a speed, as on the keys: 1 to 5. */
export type SpeedNumber = 1 | 2 | 3 | 4 | 5;

export interface PlayerOptions {
  readonly reducedMotion: () => boolean;
  /** Called once at the start of each move, such as a seek or Play. */
  readonly onmove?: () => void;
  /** Called when playing begins. */
  readonly onplay?: () => void;
  /** Called when the user pauses, steps or seeks. */
  readonly ontakeover?: () => void;
  /** Called before a move to another stop. Returns true if the current stop showed another prompt instead, which cancels the move. */
  readonly turn?: (direction: -1 | 1) => boolean;
  /** Called before Play or a step forwards. Returns true if that submitted a guess, whose answer plays instead. */
  readonly submit?: () => boolean;
}

/**
 * Moves through a `Playable`: by frame, by stop, or by playing. It only turns wall-clock time into positions, by the
 * duration of each frame's transition, and does not know what a position shows. A new move ends the current one. With
 * reduced motion, it visits only whole frames.
 */
export class Player {
  playing = $state(false);
  /** Whether the last move was a pause, or a seek to a position between two frames. */
  isPaused = $state(false);
  speed = $state<SpeedNumber>(2);
  /** Whether a transition is being animated, by playing or by `step`. */
  moving = $state(false);
  /** Whether the playhead is being dragged. Most presses never become a drag. */
  dragging = $state(false);
  /**
   * The targets of the last two calls of `step` in a row, at which the caption describes the single event. Any other move clears
   * them.
   */
  private steppedTo = $state.raw<readonly number[]>([]);
  /** Numbers the moves, so that an animation or timer of an earlier move cannot set the position after a later one. */
  protected request = 0;
  /** The generation of the frames when the move began. A move must not continue in another run or after an undo. */
  protected generation = 0;
  /** The frame that `playToNextStop` or `playTowards` is playing to. */
  private destination: number | null = null;
  /** How many seeks there have been since the pointer pressed the playhead; null while it is not pressed. */
  private pressSeeks: number | null = null;

  constructor(
    private readonly playable: Playable,
    protected readonly options: PlayerOptions,
  ) {}

  get position(): number {
    return this.playable.position;
  }

  /** The frame that is on screen, or is being animated to. */
  readonly index: number = $derived(Math.ceil(this.position));

  get reducesMotion(): boolean {
    return this.options.reducedMotion();
  }

  get lastFrame(): number {
    return this.playable.lastFrame;
  }

  /** The frame that is being played to, or else the position that was requested last. */
  get target(): number {
    return (this.isOutdated ? null : this.destination) ?? this.playable.wanted;
  }

  /** Moves by one frame, or one group of frames: forwards with an animation, and backwards at once. */
  step(direction: -1 | 1): void {
    if (direction === 1 && this.options.submit?.() === true) return;
    this.options.ontakeover?.();
    const earlier = this.steppedTo.slice(-1);
    // A paused transition is resumed, and a running one is completed first.
    if (this.moving) this.stop();
    else this.beginMove();
    // Count from the requested position, so that a key press is not lost while frames are loading.
    const { wanted } = this.playable;
    const passed = direction === 1 ? Math.floor(wanted) + 1 : Math.ceil(wanted);
    const { first = passed, last = passed } = this.playable.groupOf?.(passed) ?? {};
    const target = direction === 1 ? last : first - 1;
    this.steppedTo = [...earlier, target];
    const animates = direction === 1 && target <= this.lastFrame && !this.options.reducedMotion();
    void (animates ? this.animate(target) : this.playable.seek(target));
  }

  /** Whether the user came to a frame by stepping, and so looks at that one event. */
  hasSteppedTo(frame: number): boolean {
    return this.steppedTo.includes(frame) && !this.isOutdated;
  }

  /** Plays to the next stop, or to the end. A second call during that playback jumps there. */
  readonly playToNextStop = (): void => {
    const { destination } = this;
    this.beginMove();
    if (destination !== null) {
      this.options.ontakeover?.();
      void this.playable.seek(destination);
      return;
    }
    if (this.options.turn?.(1) !== true) void this.playStep();
  };

  /** Plays to the next stop, or to the end. Resolves when it is there, or has been interrupted. */
  async playStep(): Promise<void> {
    const target = this.stopFrom(this.playable.wanted, 1);
    this.destination = target;
    await this.whilePlaying(() => this.playTo(target));
  }

  /** Plays from `target` to a later frame. With reduced motion, it jumps there. */
  readonly playToFrame = (frame: number): void => {
    const isReduced = this.options.reducedMotion();
    this.seek(isReduced ? frame : this.target);
    if (!isReduced) this.playTowards(frame, () => this.animate(frame));
  };

  /** Runs `play`, and reports `frame` as the player's `target` until that has finished. */
  protected playTowards(frame: number, play: () => Promise<void>): void {
    this.destination = frame;
    void this.whilePlaying(play);
  }

  /** Jumps to the next or previous stop, or to the last or first frame if there is no such stop. */
  readonly jump = (direction: -1 | 1): void => {
    const { wanted } = this.playable;
    const from = this.moving ? Math.ceil(wanted) : wanted;
    this.stop();
    this.options.ontakeover?.();
    if (Number.isInteger(wanted) && this.options.turn?.(direction) === true) return;
    void this.playable.seek(this.stopFrom(from, direction));
  };

  /** Jumps to the first or the last frame. */
  readonly end = (which: 'start' | 'end'): void => {
    this.stop();
    this.options.ontakeover?.();
    void this.playable.seek(which === 'start' ? 0 : this.lastFrame);
  };

  /** Jumps to a position. A fractional position shows the same picture as playing does there. */
  readonly seek = (frame: number): void => {
    this.beginMove({ isPaused: !Number.isInteger(frame) });
    this.options.ontakeover?.();
    if (this.pressSeeks !== null && this.pressSeeks++ > 0) this.dragging = true;
    void this.playable.seek(frame);
  };

  /** Reports that a pointer pressed or released the playhead. */
  readonly drag = (holds: boolean): void => {
    this.pressSeeks = holds ? 0 : null;
    this.dragging = false;
  };

  /** Pauses, or plays from here. At the end it starts over. */
  readonly toggle = (): void => {
    const { playing } = this;
    if (!playing && this.options.submit?.() === true) return;
    this.pause();
    if (!playing) void this.whilePlaying(() => this.play());
  };

  /** Plays on from the current position. Unlike `toggle`, it does not start over at the end. */
  readonly playOn = (): void => {
    this.beginMove();
    if (this.playable.wanted < this.lastFrame) void this.whilePlaying(() => this.play());
  };

  readonly setSpeed = (speed: SpeedNumber): void => {
    this.speed = speed;
  };

  pause(): void {
    if (this.playable.pausesOnFrames === true) this.stop();
    else this.beginMove();
    this.isPaused = true;
    this.options.ontakeover?.();
  }

  /** Stops playing and completes the current transition at once, so that the screen shows a frame. */
  stop(): void {
    this.beginMove();
    const { wanted } = this.playable;
    if (!Number.isInteger(wanted)) void this.playable.seek(Math.ceil(wanted));
  }

  protected beginMove({ isPaused = false } = {}): void {
    this.cancel({ isPaused });
    this.options.onmove?.();
  }

  /**
   * Ends the current move and leaves the position as it is. A drag calls this for every paint, so it must not change any state
   * back and forth, which would make Svelte check most of the page.
   */
  protected cancel({ isPaused = false } = {}): void {
    this.request += 1;
    this.generation = this.playable.generation ?? 0;
    this.playing = false;
    this.isPaused = isPaused;
    this.moving = false;
    this.destination = null;
    if (untrack(() => this.steppedTo.length > 0)) this.steppedTo = [];
  }

  /** Whether a later move, or a change of frames, has cancelled this move. */
  protected isCancelled(request: number): boolean {
    if (request === this.request && this.isOutdated) this.cancel();
    return request !== this.request;
  }

  protected get rate(): number {
    return SPEEDS[this.speed - 1] ?? 1;
  }

  protected async whilePlaying(play: () => Promise<void>): Promise<void> {
    const { request } = this;
    this.playing = true;
    this.isPaused = false;
    const playing = play();
    this.options.onplay?.();
    await playing;
    if (!this.isCancelled(request)) this.cancel();
  }

  protected async play(): Promise<void> {
    const { request, playable } = this;
    if (playable.wanted >= this.lastFrame) {
      await playable.seek(0);
      await this.hold(playable.holdMs(0, 0));
    }
    if (!this.isCancelled(request)) await this.playThroughHolds();
  }

  /** Plays to the end, to a hold that pauses, or to `limit`. Resolves with whether it has reached `limit`. */
  protected async playThroughHolds(limit = (): number => Infinity): Promise<boolean> {
    const { request, playable } = this;
    while (!this.isCancelled(request)) {
      const until = limit();
      if (playable.wanted >= until) return true;
      const hold = nearestFrame(playable.holds, playable.wanted, 1);
      const target = Math.min(until, hold ?? this.lastFrame);
      const startedAt = performance.now();
      await this.playTo(target);
      const passedMs = performance.now() - startedAt;
      const holdMs = playable.holdMs(target, passedMs * this.rate);
      if (holdMs === Infinity || playable.position !== target) break;
      if (target === this.lastFrame && target < until) break;
      if (!this.isCancelled(request)) await this.hold(holdMs, passedMs);
    }
    return false;
  }

  /** Plays the transitions up to a frame, `hurry` times as fast as the chosen speed. */
  protected async animate(target: number, hurry = 1): Promise<void> {
    const { request, playable } = this;
    const first = Math.floor(playable.wanted) + 1;
    const progress = playable.wanted - (first - 1);
    if (first > target) return;
    const show = (index: number, share: number): void =>
      void playable.seek(index - 1 + Math.max(JUST_STARTED, share));
    this.moving = true;
    show(first, progress);
    let paintedAt = performance.now();
    // The leftover time carries over from one transition to the next, so that short transitions cost no extra paint.
    let playedMs = 0;
    for (let index = first; index <= target; index += 1) {
      const { chainAt = 0 } = (this.playing ? await playable.hurryAt?.(index) : null) ?? {};
      index = Math.max(index, Math.min(target, chainAt) - FAST_FORWARD_FRAMES);
      const durationMs = await playable.transitionMs(index, this.playing);
      if (this.isCancelled(request)) return;
      if (durationMs === null) {
        this.stop();
        return;
      }
      if (index === first) playedMs = progress * durationMs;
      while (playedMs < durationMs) {
        show(index, playedMs / durationMs);
        const now = await nextPaint();
        if (this.isCancelled(request)) return;
        playedMs += Math.min(Math.max(0, now - paintedAt), PAINT_MAX_MS) * this.rate * hurry;
        paintedAt = now;
      }
      playedMs -= durationMs;
    }
    await playable.seek(target);
    if (!this.isCancelled(request)) this.moving = false;
  }

  private async playTo(target: number): Promise<void> {
    const { request, playable } = this;
    if (!this.options.reducedMotion()) return this.animate(target);
    // A still picture can stay longer than its frame's `Hurry` allows, so later frames are skipped to make up the time.
    let lateMs = 0;
    for (let index = Math.floor(playable.wanted) + 1; index <= target; index += 1) {
      index = Math.min(target, (await playable.hurryAt?.(index))?.chainAt ?? index);
      const { mostMs = Infinity } = (await playable.hurryAt?.(index)) ?? {};
      if (this.isCancelled(request)) return;
      index = Math.min(target, playable.groupOf?.(index)?.last ?? index);
      if (index < target && lateMs >= mostMs) {
        lateMs -= mostMs;
        continue;
      }
      await playable.seek(index);
      if (this.isCancelled(request) || index === target) return;
      const stillMs = Math.max(STILL_MS, playable.stillMs?.() ?? 0);
      lateMs = Math.max(0, lateMs + stillMs - mostMs);
      await wait(stillMs / this.rate);
      if (this.isCancelled(request)) return;
    }
  }

  protected async hold(ms: number, passedMs = 0): Promise<void> {
    if (ms > 0) await wait(Math.max(ms / this.rate, (this.playable.leastHoldMs ?? 0) - passedMs));
  }

  private stopFrom(position: number, direction: -1 | 1): number {
    const end = direction === 1 ? this.lastFrame : 0;
    return nearestFrame(this.playable.stops, position, direction) ?? end;
  }

  private get isOutdated(): boolean {
    return this.generation !== (this.playable.generation ?? 0);
  }
}
