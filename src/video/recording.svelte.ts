import { tick } from 'svelte';
import type { Source } from '../files/read-file';
import type { Catalogue, ComparisonInfo } from '../worker/protocol';
import { parseRoute } from '../app/ui/routes/route';
import { ComparedMoments, type ComparedMoment } from '../app/features/compare/compared-moments';
import { columnsFor, slideLayout } from '../app/features/compare/layout/slide';
import { sourceOf } from '../app/ui/routes/comparison-route';
import type { VideoFrameState } from './layout/frames';
import type { VideoScript } from './layout/script';
import { scriptOfComparison } from './script-of-comparison';
import { scriptOfRun } from './script-of-run';
import { sweepOf, type TrySweep } from './try-sweep';
import type { DetailLevel } from '../app/run/detail.svelte';
import type { Session } from '../app/run/session.svelte';

/**
 * The page as a recorder drives it: what is shown follows from the run and the {@link VideoFrameState} it was given last, and
 * from no clock.
 */
export class Recording {
  shown = $state.raw<VideoFrameState>({ position: 0, words: { kind: 'title' } });
  /** The level at which the stage is shown alone; null for a whole video frame. */
  stageLevel = $state<DetailLevel | null>(null);
  script = $state.raw<VideoScript | null>(null);
  /** The comparison that is shown instead of the run. */
  comparison = $state.raw<{ info: ComparisonInfo; moments: ComparedMoments } | null>(null);
  comparedMoment = $state.raw<ComparedMoment | null>(null);
  /** The Try it that is shown instead of the run. */
  sweep = $state.raw<TrySweep | null>(null);

  /** `fit` requests as many offsets as the stage can show now. */
  constructor(
    private readonly session: Session,
    private readonly fit: () => Promise<unknown>,
  ) {}

  /** The scenarios that can be recorded. */
  async catalogue(): Promise<Catalogue> {
    return (await this.session.request({ type: 'catalogue' })).catalogue;
  }

  /**
   * Opens a scenario's original run by id, or a file, and returns its video script. With `tryAt`, such as `try`, it opens
   * the lesson's Try it instead. Throws if the worker rejects it.
   */
  async open(
    subject: string | (Source & { isLesson?: true }),
    tryAt?: string,
  ): Promise<VideoScript> {
    const { session } = this;
    this.comparison = null;
    this.sweep = null;
    if (typeof subject !== 'string' && subject.isLesson) {
      const { text, name } = subject;
      const { id } = await session.request({ type: 'addLesson', text, name, keep: false });
      return await this.open(id, tryAt);
    }
    const isOpen = await session.open(
      typeof subject === 'string'
        ? { type: 'openScenario', scenarioId: subject, at: tryAt ?? 0 }
        : { type: 'importRun', text: subject.text, name: subject.name },
    );
    if (isOpen && session.run?.tryIt) this.sweep = await sweepOf(session, session.run);
    const script = isOpen ? (this.sweep?.script ?? (await scriptOfRun(session))) : null;
    if (script === null) {
      throw new Error(session.failure?.sentence ?? session.failure?.reason ?? 'no run is open');
    }
    await this.fit();
    this.script = script;
    return script;
  }

  /** Opens the comparison that a URL hash names, such as `kips/lost-record`. Throws if there is none. */
  async openComparison(hash: string): Promise<VideoScript> {
    const { session } = this;
    const route = parseRoute(hash);
    const source = route.kind === 'learn' ? sourceOf(route.place) : null;
    if (source === null) {
      throw new Error(
        `“${hash}” is not a comparison; use kips/ID, versus/ID or compare/SCENARIO~SETTING=VALUE`,
      );
    }
    const { comparison: info } = await session.request({ type: 'openComparison', source });
    const { stage } = slideLayout({ width: innerWidth, height: innerHeight });
    this.comparedMoment = null;
    this.comparison = {
      info,
      moments: new ComparedMoments(session, { source, info }, columnsFor(info, stage)),
    };
    this.script = await scriptOfComparison(session, source, info);
    return this.script;
  }

  /** Shows a video frame and resolves once it is in the document. Throws if the run has no such position. */
  async show(shown: VideoFrameState): Promise<void> {
    if (this.comparison !== null)
      this.comparedMoment = await this.comparison.moments.at(shown.position);
    else if (this.sweep === null) await this.seek(shown.position, null);
    this.shown = shown;
    await tick();
    await Promise.allSettled([...document.images].map((image) => image.decode()));
  }

  /** Like `show`, but the stage fills the window, at the scale that the page gives it. */
  async showStage({ position, level }: { position: number; level: DetailLevel }): Promise<void> {
    await this.seek(position, level);
    await tick();
  }

  private async seek(position: number, stageLevel: DetailLevel | null): Promise<void> {
    const { session } = this;
    if (stageLevel !== this.stageLevel) {
      this.stageLevel = stageLevel;
      await this.fit();
    }
    await session.seek(position);
    if (session.position !== position)
      throw new Error(session.failure?.reason ?? `there is no frame ${position}`);
  }
}

declare global {
  interface Window {
    /** Only on a page that is being recorded. The recorder also drives released builds, so the name stays. */
    isrscopeFilm?: Recording;
  }
}
