import { untrack } from 'svelte';
import type { RunInfo } from '#worker/protocol/index';
import type { Moment } from './moment';
import { nextPaint } from './pacing';
import type { Session } from './session.svelte';

const REWIND_MS = 1_400;

/**
 * A lesson's opening, which shows the moment of its problem and then rewinds to the start. Only the picture moves: the session
 * stays at frame 0, so links, steps and stored positions are not affected.
 */
export class Opening {
  isRewinding = $state(false);
  /** Whether a component that shows openings is on screen. */
  isEnabled = $state(false);
  /** Identifies the effect that enabled openings last. */
  private owner: symbol | null = null;
  private endedIn = $state<number | null>(null);
  private drawn = $state.raw<{ run: RunInfo; position: number; moment: Moment } | null>(null);

  /** An id for each time that a run with an opening is opened, which a change of language keeps. Null in a run without an opening. */
  private readonly visit: number | null = $derived.by(() => {
    const { run } = this.session;
    return run === null || run.symptomAt === null ? null : untrack(() => this.session.departures);
  });
  private readonly isAtFirstFrame: boolean = $derived.by(() => this.session.restsAt === 0);

  /** Whether the playhead is at the start of a lesson that has an opening, and openings are enabled. */
  readonly isAtStart: boolean = $derived(
    this.isEnabled && this.isAtFirstFrame && this.visit !== null,
  );

  readonly isShown: boolean = $derived(this.isAtStart && this.endedIn !== this.visit);

  constructor(
    private readonly session: Session,
    private readonly reducedMotion: () => boolean,
  ) {}

  /**
   * The position and moment that the stage, the clock and the playhead show: the opening's while it is shown, or else the
   * session's.
   */
  get picture(): Pick<Session, 'position' | 'moment'> {
    // `drawn` is tested first, so that a stage without an opening depends on no other state of this class.
    const { drawn, session } = this;
    return drawn !== null && this.isShown && drawn.run === session.run ? drawn : session;
  }

  /** Enables openings. A component that shows them runs this in an effect. */
  readonly show = (): (() => void) => this.follow({ returns: false });

  /** Like `show`, for a talk: the opening is shown again whenever the playhead returns to the start. */
  readonly showEachTime = (): (() => void) => this.follow({ returns: true });

  private follow({ returns }: { returns: boolean }): () => void {
    const { visit, isAtFirstFrame, isRewinding } = this;
    // Redraw when the moment changes, because frames are fetched again when the stage changes its size.
    if (isAtFirstFrame) this.session.moment;
    untrack(() => {
      this.isEnabled = true;
      if (!this.isShown) this.drawn = null;
      if (!isAtFirstFrame) this.endedIn = returns ? null : visit;
      else if (this.isShown && !isRewinding) void this.draw(this.session.run?.symptomAt ?? 0);
    });
    // When one component takes over from another, the new effect can run before the old one is torn down.
    const owner = (this.owner = Symbol());
    return () => {
      if (this.owner === owner) this.isEnabled = false;
    };
  }

  readonly end = (): void => {
    this.endedIn = this.visit;
  };

  reopen(): void {
    this.endedIn = null;
    void this.draw(this.session.run?.symptomAt ?? 0);
  }

  /** Rewinds the picture from the problem to frame 0. A second call during the rewind ends it at once. */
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
