import { JUST_STARTED, nextPaint, PAINT_MAX_MS } from '../../run/pacing';
import type { SpeedNumber } from '../../run/player.svelte';

/** At normal speed, how long the change to an event takes, and how long the event then stays to be read. */
const CHANGE_MS = 450;
const READ_MS = 2_200;

/** Moves through the events of a real partition. As in a run, the fraction of a position is an animation's progress. */
export class EventPlayer {
  position = $state(0);
  playing = $state(false);
  speed = $state<SpeedNumber>(2);
  /** Whether the user has moved the playhead since this was last set to false. */
  hasMoved = $state(false);
  readonly index = $derived(Math.ceil(this.position));
  /** Numbers the moves, so that a new one ends the one before. */
  private moves = 0;

  constructor(
    readonly lastFrame: number,
    private readonly reducedMotion: () => boolean,
  ) {}

  readonly seek = (frame: number): void => {
    this.hasMoved = true;
    this.moves += 1;
    this.playing = false;
    this.position = Math.min(Math.max(0, frame), this.lastFrame);
  };

  readonly stop = (): void => {
    this.seek(this.index);
  };

  /** One event on (with motion) or back (at once). */
  readonly step = (direction: -1 | 1): void => {
    this.seek(direction === 1 ? this.index : this.index - 1);
    if (direction === 1 && this.index < this.lastFrame) void this.advance();
  };

  /** Pauses, or plays from here. At the end it starts over. */
  readonly toggle = (): void => {
    const { playing } = this;
    this.stop();
    if (!playing) void this.play();
  };

  readonly setSpeed = (speed: SpeedNumber): void => {
    this.speed = speed;
  };

  private async play(): Promise<void> {
    this.playing = true;
    let stays = this.index === this.lastFrame;
    if (stays) this.position = 0;
    while (this.index < this.lastFrame) {
      if (stays && !(await this.pass(READ_MS))) return;
      if (!(await this.advance())) return;
      stays = true;
    }
    this.playing = false;
  }

  private async advance(): Promise<boolean> {
    const from = this.index;
    if (this.reducedMotion()) {
      this.position = from + 1;
      return true;
    }
    this.position = from + JUST_STARTED;
    return await this.pass(CHANGE_MS, (share) => {
      this.position = from + Math.max(JUST_STARTED, share);
    });
  }

  /** Lets playing time pass. Resolves with false if another move began meanwhile. */
  private async pass(durationMs: number, onshare?: (share: number) => void): Promise<boolean> {
    const { moves } = this;
    let paintedAt = performance.now();
    for (let playedMs = 0; playedMs < durationMs;) {
      const now = await nextPaint();
      if (moves !== this.moves) return false;
      playedMs += Math.min(Math.max(0, now - paintedAt), PAINT_MAX_MS) * 2 ** (this.speed - 2);
      paintedAt = now;
      onshare?.(Math.min(1, playedMs / durationMs));
    }
    return true;
  }
}
