import { TRY_LABEL } from '#input/try-position';
import type { ComparisonInfo, ComparisonSource, RunInfo, StepInfo } from '#worker/protocol/index';
import { fileStemOf } from '#app/run/file-stem';
import type { Moment } from '#app/run/moment';
import { Moments } from '#app/run/moments';
import type { Session } from '#app/run/session.svelte.ts';
import { ComparedMoments, type ComparedMoment } from '#app/features/compare/compared-moments';
import { columnsFor, slideLayout } from '#app/features/compare/layout/slide';
import type { ChartedTry } from '#app/features/try-it/figure-data';
import { stageColumns } from '#app/drawing/layout';
import type { VideoFrameState } from './layout/frames';
import type { VideoScript } from './layout/script';
import type { Size } from './layout/size';
import { freeSize, stageArea } from './layout/stage-area';
import { comparisonFileName, scriptOfComparison } from './script-of-comparison';
import { scriptOfRun } from './script-of-run';
import { sweepOf, type TrySweep } from './try-sweep';

/** What a video shows: one run, two side by side, or a Try it. */
export interface VideoSubject {
  /** Without an extension. */
  readonly fileName: string;
  readonly lastFrame: number;
  /** The step at the playhead, which can be exported alone. */
  readonly step: StepInfo | null;
  script(size: Size, signal?: AbortSignal): Promise<VideoScript>;
  /** Loads what is at each position of the script. The page's own playhead stays where it is. */
  scenes(size: Size): (position: number) => Promise<Scene>;
}

interface Scene {
  readonly run?: RunInfo;
  readonly moment?: Moment;
  readonly charted?: ChartedTry;
  readonly compared?: { readonly info: ComparisonInfo; readonly moment: ComparedMoment };
}

export interface FrameContent extends Scene, Size {
  readonly scenario: VideoScript['scenario'] | null;
  readonly shown: VideoFrameState;
}

/** Loads all that `SubjectFrame` needs to draw a video frame. */
export function contentLoader(
  subject: VideoSubject,
  { scenario }: VideoScript,
  size: Size,
): (shown: VideoFrameState) => Promise<FrameContent> {
  const sceneAt = subject.scenes(size);
  return async (shown) => ({ ...(await sceneAt(shown.position)), ...size, scenario, shown });
}

export function runSubject(session: Session, run: RunInfo, step: StepInfo | null): VideoSubject {
  if (run.tryIt !== null) {
    const { slider, option } = run.tryIt;
    let sweep: TrySweep;
    return {
      fileName: `${fileStemOf(run)}.${TRY_LABEL}${option === null ? '' : `-${option}`}`,
      lastFrame: slider.values.length - 1,
      step: null,
      script: async (_, signal) => (sweep = await sweepOf(session, run, signal)).script,
      scenes: () => (position) => {
        const still = sweep.stills[position];
        if (still === undefined) throw new Error(`There is no frame ${position}.`);
        return Promise.resolve(still);
      },
    };
  }
  return {
    fileName: fileStemOf(run),
    lastFrame: run.frames - 1,
    step,
    async script(size, signal) {
      const script = await scriptOfRun(session, size, signal);
      if (script === null) throw new Error('No run is open.');
      return script;
    },
    scenes(size) {
      const columns = stageColumns({ ...stageArea(size, run), brokers: run.config.brokers });
      const moments = new Moments(session, columns);
      return async (position) => ({ run, moment: await moments.at(position) });
    },
  };
}

export function comparisonSubject(
  session: Session,
  source: ComparisonSource,
  info: ComparisonInfo,
): VideoSubject {
  return {
    fileName: comparisonFileName(source),
    lastFrame: info.instants - 1,
    step: null,
    script: () => scriptOfComparison(session, source, info),
    scenes(size) {
      const columns = columnsFor(info, slideLayout(freeSize(size)).stage);
      const moments = new ComparedMoments(session, { source, info }, columns);
      return async (position) => ({ compared: { info, moment: await moments.at(position) } });
    },
  };
}
