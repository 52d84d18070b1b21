import { untrack } from 'svelte';
import type { RunInfo } from '#worker/protocol/index';
import { dependOn } from '../ui/depend-on';
import type { Moment } from './moment';
import { nextPaint } from './pacing';
import type { Session } from './session.svelte';

const REWIND_MS = 1_400;

/**
 * A lesson opens on the moment that shows its problem, and then rewinds. Only the picture does: the session stays at
 * frame 0, so links, steps and stored positions know nothing of it.
 */
export class Opening {
  isRewinding = $state(false);
  /** Whether the view shows openings. */
  isEnabled = $state(false);
  private endedIn = $state<number | null>(null);
  private drawn = $state.raw<{ run: RunInfo; position: number; moment: Moment } | null>(null);

  /** Differs each time that a run with an opening is opened, but not when its language changes. Null in other runs. */
  private readonly visit: number | null = $derived.by(() => {
    const { run } = this.session;
    return run === null || run.symptomAt === null ? null : untrack(() => this.session.departures);
  });
  private readonly isAtFirstFrame: boolean = $derived.by(() => this.session.restsAt === 0);

  /** Whether the playhead is at the start of a lesson that opens in this way. */
  readonly isAtStart: boolean = $derived(
    this.isEnabled && this.isAtFirstFrame && this.visit !== null,
  );

  readonly isShown: boolean = $derived(this.isAtStart && this.endedIn !== this.visit);

  constructor(
    private readonly session: Session,
    private readonly reducedMotion: () => boolean,
  ) {}

  /** What the stage, the clock and the playhead show: the opening, or else the session. */
  get picture(): Pick<Session, 'position' | 'moment'> {
    // Read first, so that a stage without an opening depends on nothing else here.
    const { drawn, session } = this;
    return drawn !== null && this.isShown && drawn.run === session.run ? drawn : session;
  }

  /** Attach this to a view that shows openings. */
  readonly show = (): (() => void) => this.follow({ returns: false });

  /** The same for a talk, which shows the problem again whenever it comes back to the start. */
  readonly showEachTime = (): (() => void) => this.follow({ returns: true });

  private follow({ returns }: { returns: boolean }): () => void {
    const { visit, isAtFirstFrame, isRewinding } = this;
    // Frames are fetched anew when the stage changes its size.
    if (isAtFirstFrame) dependOn(this.session.moment);
    untrack(() => {
      this.isEnabled = true;
      if (!this.isShown) this.drawn = null;
      if (!isAtFirstFrame) this.endedIn = returns ? null : visit;
      else if (this.isShown && !isRewinding) void this.draw(this.session.run?.symptomAt ?? 0);
    });
    return () => (this.isEnabled = false);
  }

  readonly end = (): void => {
    this.endedIn = this.visit;
  };

  reopen(): void {
    this.endedIn = null;
    void this.draw(this.session.run?.symptomAt ?? 0);
  }

  /** Called again on the way, it ends at once. */
  async rewind(): Promise<void> {
    const { run } = this.session;
    const { visit } = this;
    if (!this.isRewinding && !this.reducedMotion()) {
      this.isRewinding = true;
      const endsAt = performance.now() + REWIND_MS;
      for (let left = 1; left > 0 && this.isShown && run === this.session.run;) {
        await this.draw((run?.symptomAt ?? 0) * left);
        left = Math.min(1, (endsAt - (await nextPaint())) / REWIND_MS);
      }
      this.isRewinding = false;
    }
    this.endedIn = visit;
  }

  private async draw(position: number): Promise<void> {
    const { session } = this;
    const { run } = session;
    const index = Math.ceil(position);
    const frame = await session.frameAt(index);
    const before = position === index ? null : await session.frameAt(index - 1);
    if (run === null || run !== session.run || frame === null) return;
    this.drawn = { run, position, moment: { before, frame, progress: 1 - (index - position) } };
  }
}
