import type { Session } from './session.svelte';

/** Playing speeds by number key. */
const SPEEDS = [0.5, 1, 2, 4, 8] as const;

/** Number of a speed, as on the keys: 1 to 5. */
export type SpeedNumber = 1 | 2 | 3 | 4 | 5;

/** Duration of the animation between two frames, in ms. */
const MOVE_MS = 450;
/** How long a frame stays at normal speed: long enough to read its sentence and its narration. */
const READ_MS = 700;
const READ_MS_PER_CHARACTER = 28;
/** Limits on the replay of a user's command: its duration at normal speed in ms, and the frames shown. */
const REPLAY_MS = 5_000;
const REPLAY_FRAMES = 40;
const REPLAY_STILLS = 6;

/**
 * Moves a session's position: by frame, by lesson step, or by playing. An animation is only the fraction of
 * the position, and a new move ends the current one. With reduced motion there is no fraction.
 */
export class Player {
  playing = $state(false);
  /** Whether a command is being replayed, in which case the user did not choose the frame on screen. */
  replaying = $state(false);
  readonly replayHasFramesLeft: boolean = $derived.by(
    () => this.replaying && this.session.index < this.session.lastFrame,
  );
  speed = $state<SpeedNumber>(2);
  moving = $state(false);
  /** Whether the playhead is being dragged. Most presses never become a drag. */
  dragging = $state(false);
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
    this.stop();
    // Count from the requested position, so that a key press is not lost while frames are loading.
    const target = Math.ceil(this.session.wanted) + direction;
    if (direction === 1 && target <= this.session.lastFrame) void this.move(target, 1);
    else void this.session.seek(target);
  };

  /** Jumps to the next or previous lesson step, or to a question before it. */
  readonly lessonStep = (direction: -1 | 1): void => {
    this.stop();
    void this.session.seek(this.lessonStepFrom(Math.ceil(this.session.wanted), direction));
  };

  /** To the first or the last frame. */
  readonly end = (which: 'start' | 'end'): void => {
    this.stop();
    void this.session.seek(which === 'start' ? 0 : this.session.lastFrame);
  };

  /** To a frame, at once. */
  readonly seek = (frame: number): void => {
    this.stop();
    if (this.pressSeeks !== null && this.pressSeeks++ > 0) {
      this.dragging = true;
      this.session.throttled.hurry();
    }
    void this.session.seek(frame);
  };

  /** Reports that a pointer pressed or released the playhead. */
  readonly drag = (holds: boolean): void => {
    this.pressSeeks = holds ? 0 : null;
    this.dragging = false;
    this.session.throttled.rest();
  };

  /** Plays from here, or from the start when at the end; pauses when playing. */
  readonly toggle = (): void => {
    if (this.playing) {
      this.stop();
      return;
    }
    this.stop();
    void this.play();
  };

  /** Plays what comes after this frame; nothing where it is the last. */
  readonly playOn = (): void => {
    this.stop();
    if (this.session.index < this.session.lastFrame) void this.play();
  };

  /** Plays the rest of the command that was just given, the faster the more frames it has. */
  replay(): void {
    this.stop();
    const frames = this.session.lastFrame - this.session.index;
    if (frames === 0) return;
    // Reduced motion shows a few frames for longer, to avoid flicker. Otherwise each has a move and a rest.
    const [most, parts] = this.world.reducedMotion() ? [REPLAY_STILLS, 1] : [REPLAY_FRAMES, 2];
    const stride = Math.ceil(frames / most);
    this.replaying = true;
    void this.play(REPLAY_MS / Math.ceil(frames / stride) / parts, stride);
  }

  readonly setSpeed = (speed: SpeedNumber): void => {
    this.speed = speed;
  };

  /** Stops playing and completes the current animation at once. */
  readonly stop = (): void => {
    this.request += 1;
    this.generation = this.session.generation;
    this.playing = false;
    this.replaying = false;
    if (this.moving) {
      this.moving = false;
      this.session.glide(this.session.index);
    }
  };

  /** Whether a later move, or a change of run, has cancelled this move. */
  private isCancelled(request: number): boolean {
    if (request !== this.request) return true;
    if (this.generation === this.session.generation) return false;
    this.moving = false;
    this.playing = false;
    this.replaying = false;
    return true;
  }

  private lessonStepFrom(index: number, direction: -1 | 1): number {
    const { beats = [], questions = [] } = this.session.run ?? {};
    const asked = this.world.asks() ? questions.map(({ askedAt }) => askedAt) : [];
    const frames = [...beats.map(({ frame }) => frame), ...asked].sort((a, b) => a - b);
    if (direction === 1) return frames.find((frame) => frame > index) ?? this.session.lastFrame;
    return frames.findLast((frame) => frame < index) ?? 0;
  }

  /** Goes `stride` frames at a time; at normal speed neither a move nor the rest after it lasts above `maxMs`. */
  private async play(maxMs = Infinity, stride = 1): Promise<void> {
    const request = this.request;
    const { session } = this;
    if (session.index >= session.lastFrame) await session.seek(0);
    if (this.isCancelled(request)) return;
    this.playing = true;
    while (session.index < session.lastFrame) {
      const rate = SPEEDS[this.speed - 1] ?? 1;
      const target = Math.min(session.index + stride, session.lastFrame);
      await this.move(target, rate * Math.max(1, MOVE_MS / maxMs));
      if (this.isCancelled(request)) return;
      const isAsked = session.run?.questions.some(({ askedAt }) => askedAt === session.index);
      if (isAsked === true && this.world.asks()) break;
      const sentence = session.moment?.frame.sentence ?? '';
      const narration = session.run?.beats.find(({ frame }) => frame === target)?.text ?? '';
      const letters = sentence.length + narration.length;
      await wait(Math.min(maxMs, READ_MS + READ_MS_PER_CHARACTER * letters) / rate);
      if (this.isCancelled(request)) return;
    }
    this.playing = false;
    this.replaying = false;
  }

  private async move(target: number, rate: number): Promise<void> {
    const { request, session } = this;
    await session.seek(target);
    if (this.isCancelled(request) || session.index !== target || this.world.reducedMotion()) return;
    this.moving = true;
    const started = performance.now();
    const from = target - 1;
    session.glide(from + 0.001);
    for (;;) {
      const now = await nextPaint();
      if (this.isCancelled(request)) return;
      const progress = ((now - started) * rate) / MOVE_MS;
      if (progress >= 1) break;
      session.glide(Math.max(session.position, from + Math.max(progress, 0.001)));
    }
    session.glide(target);
    this.moving = false;
  }
}

function nextPaint(): Promise<number> {
  return new Promise((resolve) => requestAnimationFrame(resolve));
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
