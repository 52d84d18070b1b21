import { LivePlayback } from './live-playback';
import { JUST_STARTED, nextPaint, PAINT_MAX_MS, STILL_MS } from './pacing';
import type { Session } from './session.svelte';

/** Playing speeds by number key. */
const SPEEDS = [0.5, 1, 2, 4, 8] as const;

/** Number of a speed, as on the keys: 1 to 5. */
export type SpeedNumber = 1 | 2 | 3 | 4 | 5;

/** How long playback stays at a lesson's step at normal speed, so that its narration can be read. */
const READ_MS = 700;
const READ_MS_PER_CHARACTER = 28;
/** The longest replay of a user's command at normal speed. With more frames than can be animated in it, it shows stills. */
const REPLAY_MS = 5_000;
const REPLAY_FRAMES = 200;
const REPLAY_STILLS = { usual: 40, reducedMotion: 6 };

/**
 * Moves a session's position: by frame, by lesson step, or by playing. It only turns wall-clock time into positions,
 * by the duration of each frame's transition; `motionOf` decides what a position shows. A new move ends the current
 * one. With reduced motion, it visits only whole frames.
 */
export class Player {
  playing = $state(false);
  /** Whether a command is being replayed, in which case the user did not choose the frame on screen. */
  replaying = $state(false);
  readonly replayHasFramesLeft: boolean = $derived.by(
    () => this.replaying && this.session.position < this.session.lastFrame,
  );
  /** Whether the clock is running live, so that a command applies at the moment shown and continues the run. */
  isLive = $state(false);
  /** False in an embed, which only shows a run. */
  allowsLive = true;
  /** Whether Play at the end runs the clock: in a user's run that this tab writes, and that is not full. */
  readonly canGoLive: boolean = $derived.by(() => {
    const { run } = this.session;
    return (
      this.allowsLive && run !== null && run.isOwn && run.role === 'writer' && !run.live.isFull
    );
  });
  speed = $state<SpeedNumber>(2);
  moving = $state(false);
  /** Whether the playhead is being dragged. Most presses never become a drag. */
  dragging = $state(false);
  /** The frame that `playToNextStep` or `playToFrame` is playing to. */
  private destination: number | null = null;
  private livePlayback: LivePlayback | null = null;
  /** Seeks since the pointer was pressed; null while it is not pressed. */
  private pressSeeks: number | null = null;
  /** Numbers the moves, so that an animation or timer of an earlier move cannot set the position after a later one. */
  private request = 0;
  /** The session's generation when the move began. A move must not continue in another run or after an undo. */
  private generation = 0;
  private readonly session: Session;
  private readonly world: { reducedMotion: () => boolean; asks: () => boolean };

  /** `asks` returns whether playing and stepping through a lesson stop at questions. */
  constructor(session: Session, world: { reducedMotion: () => boolean; asks: () => boolean }) {
    this.session = session;
    this.world = world;
  }

  /** One frame on (with motion) or back (at once). */
  readonly step = (direction: -1 | 1): void => {
    // A paused transition is resumed, and a running one is completed first.
    if (this.isLive && direction === 1) {
      this.stop();
      return;
    }
    if (this.moving) this.stop();
    else this.cancel();
    const { session } = this;
    // Count from the requested position, so that a key press is not lost while frames are loading.
    const target = direction === 1 ? Math.floor(session.wanted) + 1 : Math.ceil(session.wanted) - 1;
    const animates = direction === 1 && target <= session.lastFrame && !this.world.reducedMotion();
    void (animates ? this.animate(target) : session.seek(target));
  };

  /** Plays to the next lesson step, or to a question before it. Called again on the way, it jumps there. */
  readonly playToNextStep = (): void => {
    const { destination } = this;
    this.cancel();
    if (destination !== null) {
      void this.session.seek(destination);
      return;
    }
    const target = this.lessonStepFrom(Math.floor(this.session.wanted), 1);
    this.destination = target;
    void this.whilePlaying(() => this.playTo(target));
  };

  /** Plays from `target` to a later frame. With reduced motion, it jumps there. */
  readonly playToFrame = (frame: number): void => {
    const isReduced = this.world.reducedMotion();
    this.seek(isReduced ? frame : this.target);
    if (isReduced) return;
    this.destination = frame;
    void this.whilePlaying(() => this.animate(frame));
  };

  /** The frame that is being played to, or else the position that was requested last. */
  get target(): number {
    const isCurrent = this.generation === this.session.generation;
    return (isCurrent ? this.destination : null) ?? this.session.wanted;
  }

  /** Jumps to the next or previous lesson step, or to a question before it. */
  readonly lessonStep = (direction: -1 | 1): void => {
    const { wanted } = this.session;
    const from = direction === 1 && !this.moving ? Math.floor(wanted) : Math.ceil(wanted);
    this.stop();
    void this.session.seek(this.lessonStepFrom(from, direction));
  };

  /** To the first or the last frame. */
  readonly end = (which: 'start' | 'end'): void => {
    this.stop();
    void this.session.seek(which === 'start' ? 0 : this.session.lastFrame);
  };

  /** To a position, at once. A fraction shows the picture that playing shows there. */
  readonly seek = (frame: number): void => {
    this.cancel();
    if (this.pressSeeks !== null && this.pressSeeks++ > 0) this.dragging = true;
    void this.session.seek(frame);
  };

  /** Reports that a pointer pressed or released the playhead. */
  readonly drag = (holds: boolean): void => {
    this.pressSeeks = holds ? 0 : null;
    this.dragging = false;
  };

  /**
   * Plays from here. At the end, a user's run goes on live, and any other starts over. When playing, it pauses and leaves
   * messages where they are.
   */
  readonly toggle = (): void => {
    const { playing } = this;
    this.cancel({ keepsPicture: true });
    if (!playing) void this.whilePlaying(() => this.play());
  };

  /** Jumps to the end of a user's run and runs the clock from there. */
  readonly goLive = (): void => {
    if (this.isLive || !this.canGoLive) return;
    this.cancel();
    const { request, session } = this;
    void this.whilePlaying(async () => {
      await session.settled();
      if (!this.isCancelled(request)) await session.seek(session.lastFrame);
      if (!this.isCancelled(request)) await this.playLive();
    });
  };

  /** Plays the command that was just given, whose first frame is on screen, and goes on live. */
  continueLive(): void {
    this.cancel();
    const { session } = this;
    this.isLive = true;
    if (!this.world.reducedMotion()) void session.seek(session.index - 1 + JUST_STARTED);
    void this.whilePlaying(() => this.playLive());
  }

  /** Plays what comes after this position; nothing at the end of the run. */
  readonly playOn = (): void => {
    this.cancel();
    if (this.session.wanted < this.session.lastFrame) void this.whilePlaying(() => this.play());
  };

  /** Plays the command that was just given, whose first frame is on screen. The more it does, the faster. */
  replay(): void {
    this.stop();
    const { index, lastFrame } = this.session;
    const isReduced = this.world.reducedMotion();
    if (isReduced && index === lastFrame) return;
    this.replaying = true;
    const stills = isReduced ? REPLAY_STILLS.reducedMotion : REPLAY_STILLS.usual;
    const animates = !isReduced && lastFrame - index < REPLAY_FRAMES;
    void this.whilePlaying(() => (animates ? this.animateReplay() : this.showReplay(stills)));
  }

  readonly setSpeed = (speed: SpeedNumber): void => {
    this.speed = speed;
  };

  /** Stops playing and completes the current transition at once, so that the screen shows a frame. */
  readonly stop = (): void => {
    const { isLive } = this;
    this.cancel();
    if (isLive) {
      void this.completeAfterTrim();
      return;
    }
    const { wanted } = this.session;
    if (!Number.isInteger(wanted)) void this.session.seek(Math.ceil(wanted));
  };

  /** The frame that is being animated to may lie in the future that is trimmed, so it is not shown before. */
  private async completeAfterTrim(): Promise<void> {
    const { request, session } = this;
    await session.settled();
    if (!this.isCancelled(request)) await session.seek(Math.ceil(session.wanted));
  }

  /** Ends the current move and leaves the position as it is. */
  private cancel({ keepsPicture = false } = {}): void {
    this.livePlayback?.end(keepsPicture);
    this.livePlayback = null;
    this.session.savesPlayhead = true;
    this.isLive = false;
    this.request += 1;
    this.generation = this.session.generation;
    this.playing = false;
    this.replaying = false;
    this.moving = false;
    this.destination = null;
  }

  /** Whether a later move, or a change of run, has cancelled this move. */
  private isCancelled(request: number): boolean {
    if (request === this.request && this.generation !== this.session.generation) this.cancel();
    return request !== this.request;
  }

  private get rate(): number {
    return SPEEDS[this.speed - 1] ?? 1;
  }

  private lessonStepFrom(index: number, direction: -1 | 1): number {
    const { beats = [], questions = [] } = this.session.run ?? {};
    const asked = this.world.asks() ? questions.map(({ askedAt }) => askedAt) : [];
    const frames = [...beats.map(({ frame }) => frame), ...asked].sort((a, b) => a - b);
    if (direction === 1) return frames.find((frame) => frame > index) ?? this.session.lastFrame;
    return frames.findLast((frame) => frame < index) ?? 0;
  }

  private async whilePlaying(play: () => Promise<void>): Promise<void> {
    const { request } = this;
    this.playing = true;
    await play();
    if (!this.isCancelled(request)) this.cancel();
  }

  /** Plays to the end of the run or to a question, and stays at each step on the way while its narration is read. */
  private async play(): Promise<void> {
    const { request, session } = this;
    await session.settled();
    if (this.isCancelled(request)) return;
    if (session.wanted >= session.lastFrame && !this.canGoLive) await session.seek(0);
    while (!this.isCancelled(request)) {
      const liveFrom = this.liveFrom;
      if (session.wanted >= liveFrom) return this.playLive();
      const target = Math.min(liveFrom, this.lessonStepFrom(Math.floor(session.wanted), 1));
      await this.playTo(target);
      const { beats = [], questions = [] } = session.run ?? {};
      const isAsked = this.world.asks() && questions.some(({ askedAt }) => askedAt === target);
      if (isAsked || session.position !== target) return;
      if (target === session.lastFrame && target < liveFrom) return;
      const narration = beats.find(({ frame }) => frame === target)?.text ?? null;
      if (narration === null || this.isCancelled(request)) continue;
      await wait((READ_MS + READ_MS_PER_CHARACTER * narration.length) / this.rate);
    }
  }

  /** The position from which playback is that of live play; Infinity if it never is. */
  private get liveFrom(): number {
    const { run, lastFrame } = this.session;
    const from = run?.live.from ?? null;
    // A lesson that was made from a live run must pause at its steps and questions.
    if (from !== null && run?.isOwn === true) return from - 1;
    return this.canGoLive ? lastFrame : Infinity;
  }

  private async playLive(): Promise<void> {
    const { request, session } = this;
    // Undone commands stay with their run, so the clock goes on in a branch.
    if (
      this.canGoLive &&
      session.run?.redo !== null &&
      session.index >= (session.run?.endsFrom ?? 0)
    ) {
      const isBranched = await session.branch();
      if (!isBranched || request !== this.request) return;
      this.generation = session.generation;
    }
    const canGrow = (): boolean => this.canGoLive && session.run?.redo === null;
    this.moving = true;
    this.livePlayback = new LivePlayback(session, {
      rate: () => this.rate,
      reducedMotion: this.world.reducedMotion,
      isCancelled: () => this.isCancelled(request),
      canGrow,
      onedge: () => {
        this.isLive ||= canGrow();
        session.savesPlayhead = !this.isLive;
      },
    });
    await this.livePlayback.play();
  }

  private async playTo(target: number): Promise<void> {
    const { request, session } = this;
    if (!this.world.reducedMotion()) return this.animate(target);
    for (let index = Math.floor(session.wanted) + 1; index <= target; index += 1) {
      await session.seek(index);
      if (this.isCancelled(request) || index === target) return;
      const durationMs = session.moment?.frame.transition.durationMs ?? 0;
      await wait(Math.max(STILL_MS, durationMs) / this.rate);
      if (this.isCancelled(request)) return;
    }
  }

  /** Plays the transitions up to a frame, `hurry` times as fast as the chosen speed. */
  private async animate(target: number, hurry = 1): Promise<void> {
    const { request, session } = this;
    const first = Math.floor(session.wanted) + 1;
    const progress = session.wanted - (first - 1);
    if (first > target) return;
    const show = (index: number, share: number): void =>
      void session.seek(index - 1 + Math.max(JUST_STARTED, share));
    this.moving = true;
    show(first, progress);
    let paintedAt = performance.now();
    // Carried over from one transition to the next, so that short ones cost no extra paint.
    let playedMs = 0;
    for (let index = first; index <= target; index += 1) {
      const durationMs = (await session.frameAt(index))?.transition.durationMs ?? null;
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
    await session.seek(target);
    if (!this.isCancelled(request)) this.moving = false;
  }

  private async animateReplay(): Promise<void> {
    const { request, session } = this;
    const { index, lastFrame } = session;
    this.moving = true;
    void session.seek(index - 1 + JUST_STARTED);
    let totalMs = 0;
    await session.attempt(async () => {
      const range = { from: index, to: lastFrame + 1 };
      const { durations } = await session.request({ type: 'durations', ...range });
      totalMs = durations.reduce((sum, ms) => sum + ms, 0);
    });
    if (!this.isCancelled(request)) await this.animate(lastFrame, Math.max(1, totalMs / REPLAY_MS));
  }

  /** Shows at most `stills` evenly spaced frames, up to the last. */
  private async showReplay(stills: number): Promise<void> {
    const { request, session } = this;
    const { index, lastFrame } = session;
    const count = Math.min(stills, lastFrame - index);
    for (let still = 1; still <= count; still += 1) {
      await wait(Math.min(STILL_MS, REPLAY_MS / stills) / this.rate);
      if (this.isCancelled(request)) return;
      await session.seek(index + Math.round(((lastFrame - index) * still) / count));
    }
  }
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
