import type { PlayingAxis } from '#engine/frame-times';
import { TRY_LABEL } from '#input/try-position';
import type { ComparisonInfo, ComparisonSource, RunInfo, StepInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { fileStemOf } from '#app/run/file-stem';
import type { Moment } from '#app/run/moment';
import { Moments } from '#app/run/moments';
import type { Session } from '#app/run/session.svelte.ts';
import { ComparedMoments, type ComparedMoment } from '#app/features/compare/compared-moments';
import type { ChartedTry } from '#app/features/try-it/figure-data';
import type { VideoFrameState } from './layout/frames';
import type { VideoScript } from './layout/script';
import type { FrameFormat, Size } from './layout/size';
import { comparisonFileName, scriptOfComparison } from './script-of-comparison';
import { scriptOfRun } from './script-of-run';
import { sweepOf, type TrySweep } from './try-sweep';

/** What a video shows: one run, two side by side, or a Try it. */
export interface VideoSubject {
  /** Without an extension. */
  readonly fileName: string;
  /** Whether it has a stage that can be shown alone. */
  readonly hasOneStage: boolean;
  /** The step at the playhead, which is a GIF's first choice. */
  readonly step: StepInfo | null;
  /** The playhead's frame in a user's run, where much can lie outside any step. */
  readonly frame?: number | undefined;
  script(size: Size, signal?: AbortSignal): Promise<VideoScript>;
  /** Loads what is at each position of the script. The page's own playhead stays where it is. */
  scenes(): (position: number) => Promise<Scene>;
}

interface Scene {
  readonly run?: RunInfo;
  readonly moment?: Moment;
  readonly playing?: PlayingAxis | undefined;
  readonly charted?: ChartedTry;
  readonly compared?: { readonly info: ComparisonInfo; readonly moment: ComparedMoment };
}

export interface FrameContent extends Scene, FrameFormat {
  readonly scenario: VideoScript['scenario'] | null;
  readonly shown: VideoFrameState;
}

/** Loads all that `SubjectFrame` needs to draw a video frame. */
export function contentLoader(
  subject: VideoSubject,
  { scenario }: VideoScript,
  format: FrameFormat,
): (shown: VideoFrameState) => Promise<FrameContent> {
  const sceneAt = subject.scenes();
  return async (shown) => ({ ...(await sceneAt(shown.position)), ...format, scenario, shown });
}

export function runSubject(session: Session, run: RunInfo, step: StepInfo | null): VideoSubject {
  if (run.kind === 'tryIt') {
    const { option } = run.tryIt;
    let sweep: TrySweep;
    return {
      fileName: `${fileStemOf(run)}.${TRY_LABEL}${option === null ? '' : `-${option}`}`,
      hasOneStage: true,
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
    hasOneStage: true,
    step,
    frame: isOwn(run) ? session.index : undefined,
    async script(size, signal) {
      const script = await scriptOfRun(session, size, signal);
      if (script === null) throw new Error('No run is open.');
      return script;
    },
    scenes() {
      const moments = new Moments(session);
      const playing = session.overview?.playing;
      return async (position) => ({ run, playing, moment: await moments.at(position) });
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
    hasOneStage: false,
    step: null,
    script: () => scriptOfComparison(session, source, info),
    scenes() {
      const moments = new ComparedMoments(session, { source, info });
      return async (position) => ({ compared: { info, moment: await moments.at(position) } });
    },
  };
}
