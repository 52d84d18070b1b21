import { DECK_SLIDES_MAX } from '#core/limits';
import { readTryPosition } from '#input/try-position';
import type { Playlist } from '#lessons/playlist';
import type { RunInfo } from '#worker/protocol/index';
import { Moments } from '#app/run/moments';
import { Session } from '#app/run/session.svelte.ts';
import type { Simulator } from '#app/run/simulator';
import { legsOf, longestMovementMs } from '#present/legs';
import type { StepReference } from '#present/lookahead';
import t from '#texts/slides';
import { videoMs } from '../layout/frames';
import { movesOf, scaled } from '../layout/motion';
import type { Shot } from '../layout/script';
import type { FrameFormat } from '../layout/size';
import { allPages } from '../script-of-run';
import type { FrameContent } from '../subject';
import { pressesOfRun, pressesOfTalk, type Press } from './presses';

/** A slide in px, which at 96 px to the inch is PowerPoint's widescreen size. */
export const SLIDE: FrameFormat = { width: 1_280, height: 720, shows: 'stage and caption' };
/** A player stops on a clip's last image, and an encoder needs a few images to sharpen it. */
const REST_MS = 400;

export type DeckSubject = { readonly playlist: Playlist } | { readonly run: RunInfo };

/** A talk or a run as slides, with one for each press. Its runs stay open in the worker until `close`. */
export class Deck {
  presses: readonly Press[] = [];
  readonly title: string;
  private readonly runs = new Map<string, Promise<RunInfo>>();

  private constructor(
    private readonly session: Session,
    subject: DeckSubject,
  ) {
    ({ title: this.title } = 'playlist' in subject ? subject.playlist : subject.run);
  }

  /** Plans a deck, calls `use` with it, and frees its runs. Throws if it has too many slides, or a run does not open. */
  static async use<Result>(
    simulator: Simulator,
    subject: DeckSubject,
    { siteUrl, signal }: { siteUrl: string | null; signal: AbortSignal },
    use: (deck: Deck) => Promise<Result>,
  ): Promise<Result> {
    // The page's own session would ask only about the partition that it has open.
    const session = new Session(simulator);
    const deck = new Deck(session, subject);
    const planner = { session, siteUrl, signal, open: deck.open };
    try {
      checkLength('playlist' in subject ? subject.playlist.items : subject.run.steps);
      await session.refreshCatalogue();
      deck.presses = await ('playlist' in subject
        ? pressesOfTalk(subject.playlist, planner)
        : pressesOfRun(await deck.reopen(subject.run), planner));
      checkLength(deck.presses);
      return await use(deck);
    } finally {
      await deck.close();
    }
  }

  /** The movement of a press, as a presentation plays it; empty if nothing moves. */
  async shotsOf({ run, from, shown: { position: to, words } }: Press): Promise<readonly Shot[]> {
    if (run === undefined || from === undefined) return [];
    const { session } = this;
    const durations = await allPages(to + 1, async (range) => {
      const { runId } = run;
      return (await session.request({ type: 'durations', runId, ...range })).durations;
    });
    const legs = legsOf(
      { from, to, start: from },
      run.steps.map(({ frame }) => frame),
      { leastMs: 0, mostMs: longestMovementMs(run, session.catalogue) },
    );
    const motion = legs.flatMap(({ frame, mostMs }, at) => {
      const range = { from: (legs[at - 1]?.frame ?? from) + 1, to: frame };
      const moves = movesOf({ durations, faults: [] }, range).filter(({ ms }) => ms > 0);
      return scaled(moves, Math.min(mostMs, videoMs(moves)));
    });
    if (motion.length === 0) return [];
    const rest = { ms: REST_MS, frame: to, moves: false };
    return [...motion, rest].map((shot) => ({ ...shot, words, chapter: '' }));
  }

  /** Loads all that `SubjectFrame` needs to draw a press at rest, or at a position of its movement. */
  contentLoader({ run, charted, shown: rest }: Press, format: FrameFormat) {
    const moments = run && new Moments(this.session, run.runId);
    const scenario = { id: run?.scenarioId ?? '', number: '', title: this.title, summary: '' };
    return async (shown = rest): Promise<FrameContent> => ({
      ...format,
      ...(moments && { run, moment: await moments.at(shown.position) }),
      ...(charted && { charted }),
      scenario,
      shown,
    });
  }

  private readonly open = (step: StepReference): Promise<RunInfo> => {
    const { scenarioId, beat } = step;
    const at = readTryPosition(beat) === null ? null : beat;
    const key = JSON.stringify([scenarioId, at]);
    const run =
      this.runs.get(key) ??
      this.session
        .request({ type: 'openScenario', scenarioId, at, keepsPlace: true })
        .then((opened) => opened.run);
    this.runs.set(key, run);
    return run;
  };

  private reopen({ runId }: RunInfo): Promise<RunInfo> {
    const opening = this.session.request({
      type: 'openRun',
      runId,
      frame: null,
      ignoresSize: true,
    });
    const run = opening.then((opened) => opened.run);
    this.runs.set(runId, run);
    return run;
  }

  private async close(): Promise<void> {
    await Promise.allSettled(
      [...this.runs.values()].map(async (run) =>
        this.session.request({ type: 'closeRun', runId: (await run).runId }),
      ),
    );
    await this.session.close();
  }
}

function checkLength({ length }: readonly unknown[]): void {
  if (length > DECK_SLIDES_MAX) throw new Error(t().tooManySlides(DECK_SLIDES_MAX));
}
