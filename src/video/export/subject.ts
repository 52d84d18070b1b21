import { TRY_LABEL } from '../../input/try-position';
import type {
  ComparisonInfo,
  ComparisonSource,
  RunInfo,
  StepInfo,
  TryItInfo,
} from '../../worker/protocol';
import { fileStemOf } from '../../app/run/file-stem';
import { Moments } from '../../app/run/moments';
import type { Session } from '../../app/run/session.svelte';
import { ComparedMoments } from '../../app/features/compare/compared-moments';
import ComparisonFrame from '../ComparisonFrame.svelte';
import { columnsFor, slideLayout } from '../../app/features/compare/layout/slide';
import { stageColumns } from '../../app/drawing/layout';
import type { VideoFrameState } from '../layout/frames';
import type { VideoScript } from '../layout/script';
import { stageArea } from '../layout/stage-area';
import { comparisonFileName, scriptOfComparison } from '../script-of-comparison';
import { scriptOfRun } from '../script-of-run';
import { sweepOf, type TrySweep } from '../try-sweep';
import VideoFrame from '../VideoFrame.svelte';
import { FrameRenderer, layoutSize, type RenderOptions } from './frame-renderer.svelte';

/** What a video shows: one run, two side by side, or a Try it. */
export interface VideoSubject {
  /** Without an extension. */
  readonly fileName: string;
  readonly lastFrame: number;
  /** The step at the playhead, which can be exported alone. */
  readonly step: StepInfo | null;
  script(signal: AbortSignal): Promise<VideoScript>;
  painter(script: VideoScript, options: RenderOptions): Painter;
}

export interface Painter {
  /** The caller closes the bitmap. */
  picture(shown: VideoFrameState): Promise<ImageBitmap>;
  end(): void;
}

export function runSubject(session: Session, run: RunInfo, step: StepInfo | null): VideoSubject {
  if (run.tryIt !== null) return sweepSubject(session, run, run.tryIt);
  return {
    fileName: fileStemOf(run),
    lastFrame: run.frames - 1,
    step,
    async script() {
      const script = await scriptOfRun(session);
      if (script === null) throw new Error('No run is open.');
      return script;
    },
    painter({ scenario }, options) {
      const size = layoutSize(options);
      const moments = new Moments(
        session,
        stageColumns({ ...stageArea(size, run), brokers: run.config.brokers }),
      );
      const renderer = new FrameRenderer(VideoFrame, options);
      return {
        picture: async (shown) =>
          await renderer.picture(
            {
              run,
              scenario,
              shown,
              moment: await moments.at(shown.position),
              ...size,
            },
            shown.words,
          ),
        end: () => {
          renderer.end();
        },
      };
    },
  };
}

function sweepSubject(session: Session, run: RunInfo, { slider, option }: TryItInfo): VideoSubject {
  let sweep: TrySweep | undefined;
  return {
    fileName: `${fileStemOf(run)}.${TRY_LABEL}${option === null ? '' : `-${option}`}`,
    lastFrame: slider.values.length - 1,
    step: null,
    async script(signal) {
      sweep = await sweepOf(session, run, signal);
      return sweep.script;
    },
    painter({ scenario }, options) {
      const renderer = new FrameRenderer(VideoFrame, options);
      return {
        async picture(shown) {
          const still = sweep?.stills[shown.position];
          if (still === undefined) throw new Error(`There is no frame ${shown.position}.`);
          return await renderer.picture(
            { ...still, scenario, shown, ...layoutSize(options) },
            shown.words,
          );
        },
        end: () => {
          renderer.end();
        },
      };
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
    painter(_, options) {
      const size = layoutSize(options);
      const moments = new ComparedMoments(
        session,
        { source, info },
        columnsFor(info, slideLayout(size).stage),
      );
      const renderer = new FrameRenderer(ComparisonFrame, options);
      return {
        picture: async ({ position, words }) =>
          await renderer.picture(
            {
              info,
              moment: await moments.at(position),
              words,
              ...size,
            },
            words,
          ),
        end: () => {
          renderer.end();
        },
      };
    },
  };
}
