import type { ComparisonInfo, ComparisonSource } from '../../../worker/protocol';
import type { Session } from '../../run/session.svelte';
import { RejectedRequest } from '../../run/simulator';
import { ComparedMoments, type ComparedMoment } from './compared-moments';

/** With reduced motion, how long each instant stays while playing, in ms. */
const STILL_MS = 500;
/** A longer time between two paints means that the tab was hidden. */
const PAINT_MAX_MS = 1_000;

/** The one playhead of two runs. Its position counts instants, and a new move ends the current one. */
export class ComparisonPlayhead {
  info = $state.raw<ComparisonInfo | null>(null);
  moment = $state.raw<ComparedMoment | null>(null);
  /** Why the comparison cannot be shown. */
  problem = $state<string | null>(null);
  /** The instant that is being played to. */
  destination = $state<number | null>(null);
  speed = $state(1);
  /** The position that was requested last. `moment` follows once its frames have arrived. */
  private wanted = 0;
  private moves = 0;
  private moments: ComparedMoments;

  constructor(
    private readonly session: Session,
    readonly source: ComparisonSource,
    private readonly world: { reducedMotion: () => boolean; onmove: (instant: number) => void },
  ) {
    this.moments = new ComparedMoments(session, source, 8);
  }

  private get last(): number {
    return (this.info?.instants ?? 1) - 1;
  }

  /** Runs both sides and shows an instant, or (null) their first difference. */
  async open(at: number | null): Promise<void> {
    this.stop();
    await this.attempt(async () => {
      const { comparison } = await this.session.request({
        type: 'openComparison',
        source: this.source,
      });
      this.moments = new ComparedMoments(this.session, this.source, this.moments.columns);
      this.info = comparison;
      await this.show(Math.min(at ?? comparison.opensAt, this.last));
    });
  }

  /** Sets how many offsets fit on one stage. */
  readonly fit = (columns: number): void => {
    if (columns === this.moments.columns) return;
    this.moments = new ComparedMoments(this.session, this.source, columns);
    void this.show(this.wanted);
  };

  /** Follows an instant that the URL names. */
  follow(at: number | null): void {
    if (this.info !== null && at !== null && at !== Math.ceil(this.wanted)) this.seek(at);
  }

  readonly seek = (instant: number): void => {
    this.stop();
    void this.move(Math.min(Math.max(0, instant), this.last));
  };

  /** One instant on (with motion) or back (at once). */
  readonly step = (direction: -1 | 1): void => {
    const target = this.from(direction) + direction;
    if (direction === 1 && target <= this.last && !this.world.reducedMotion()) {
      this.seek(Math.max(this.wanted, target - 1));
      void this.playTo(target);
    } else this.seek(target);
  };

  /** Jumps to the next or previous of some instants, if there is one. */
  jump(instants: readonly number[], direction: -1 | 1): void {
    const from = direction === 1 ? Math.floor(this.wanted) : Math.ceil(this.wanted);
    const target =
      direction === 1 ? instants.find((at) => at > from) : instants.findLast((at) => at < from);
    if (target !== undefined) this.seek(target);
  }

  /** Plays to the next of some instants, or to the end. Called again on the way, it jumps there. */
  playToNext(instants: readonly number[]): void {
    const { destination } = this;
    const target = instants.find((at) => at > this.wanted) ?? this.last;
    if (destination !== null) this.seek(destination);
    else void this.playTo(target);
  }

  /** Plays to the next difference, from the start when at the end, or pauses. */
  readonly toggle = (): void => {
    if (this.destination !== null) this.stop();
    else {
      if (this.wanted >= this.last) this.seek(0);
      this.playToNext(this.info?.differences.map(({ at }) => at) ?? []);
    }
  };

  readonly stop = (): void => {
    this.moves += 1;
    this.destination = null;
  };

  /** The instant from which a step counts. A step that is under way is completed first. */
  private from(direction: -1 | 1): number {
    return direction === 1 && this.destination === null
      ? Math.floor(this.wanted)
      : Math.ceil(this.wanted);
  }

  private async playTo(target: number): Promise<void> {
    this.stop();
    const { moves } = this;
    const isCancelled = (): boolean => moves !== this.moves || this.problem !== null;
    this.destination = target;
    let paintedAt = performance.now();
    // Carried over from one instant to the next, so that short ones cost no extra paint.
    let playedMs = 0;
    await this.attempt(async () => {
      for (let index = Math.floor(this.wanted) + 1; index <= target; index += 1) {
        const isStill = this.world.reducedMotion();
        const durationMs = isStill ? STILL_MS : (await this.moments.instant(index)).durationMs;
        playedMs += Math.max(0, this.wanted - (index - 1)) * durationMs;
        while (playedMs < durationMs && !isCancelled()) {
          void this.move(isStill ? index : index - 1 + Math.max(1e-6, playedMs / durationMs));
          const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve));
          playedMs += Math.min(Math.max(0, now - paintedAt), PAINT_MAX_MS) * this.speed;
          paintedAt = now;
        }
        if (isCancelled()) return;
        playedMs -= durationMs;
      }
    });
    if (!isCancelled()) this.seek(target);
  }

  private async move(position: number): Promise<void> {
    const shown = this.show(position);
    this.world.onmove(Math.ceil(position));
    await shown;
  }

  private async show(position: number): Promise<void> {
    const { moments } = this;
    this.wanted = position;
    await this.attempt(async () => {
      const moment = await moments.at(position);
      if (this.wanted === position && this.moments === moments) this.moment = moment;
    });
  }

  private async attempt(action: () => Promise<void>): Promise<void> {
    try {
      await action();
    } catch (error) {
      if (!(error instanceof RejectedRequest)) throw error;
      this.problem = error.failure.reason;
    }
  }
}
