import { IMPORTANCE } from '#engine/importance';
import { tryLabel } from '#input/try-position';
import { valueText } from '#lessons/try-it/words';
import type { FrameSentence, RunInfo, StepInfo } from '#worker/protocol/index';
import { tryItOf } from '#worker/protocol/run-kind';
import { fileStemOf } from '#app/run/file-stem';
import type { Moment } from '#app/run/moment';
import type { Session } from '#app/run/session.svelte.ts';
import lessonEnding from '#texts/lesson-ending';
import { Moments } from '#app/run/moments';
import { chartedTry, optionsText, type ChartedTry } from '#app/features/try-it/figure-data';
import t from '#texts/try-figure';
import { closingLink, pathOfRun } from './closing-link';
import type { VideoScript } from './layout/script';

/** What a video shows at one value of the slider: the frame that decides its outcome. */
interface SweepStill {
  readonly run: RunInfo;
  readonly moment: Moment;
  readonly charted: ChartedTry;
}

/** A Try it from one end of its slider to the other. The script has a frame for each still. */
export interface TrySweep {
  readonly script: VideoScript;
  readonly stills: readonly SweepStill[];
}

/** Sweeps the Try it of `shown` with its switch as it is. The session keeps its run. Throws for any other run. */
export async function sweepOf(
  session: Session,
  shown: RunInfo,
  signal?: AbortSignal,
): Promise<TrySweep> {
  const charted = await chartedTry(session, shown, signal);
  const { scenarioId } = shown;
  if (charted === null || scenarioId === null) throw new Error('No Try it is open.');
  const { slider, option, question } = charted.tryIt;
  const stills: SweepStill[] = [];
  for (const value of slider.values) {
    signal?.throwIfAborted();
    const at = tryLabel({ value, option });
    const { run } = await session.request({ type: 'openScenario', scenarioId, at });
    try {
      const tryIt = tryItOf(run);
      if (tryIt === null) throw new Error('No Try it is open.');
      const moment = await new Moments(session, run.runId).at(tryIt.frame);
      stills.push({ run, moment, charted: { ...charted, tryIt } });
    } finally {
      await session.request({ type: 'closeRun', runId: run.runId });
    }
  }
  const script: VideoScript = {
    ...closingLink(pathOfRun(shown)),
    isSweep: true,
    scenario: {
      id: fileStemOf(shown),
      number: '',
      title: t().labelled(lessonEnding().tryIt, shown.title),
      summary:
        option === null ? question : t().qualified(question, optionsText(charted.tryIt, 'chosen')),
    },
    modelTitle: shown.modelTitle,
    frames: stills.map(sentenceOf),
    durations: [],
    steps: stepsOf(stills),
    questions: [],
    faults: [],
  };
  return { script, stills };
}

function sentenceOf({ charted, moment: { frame } }: SweepStill, index: number): FrameSentence {
  const { value, slider, result } = charted.tryIt;
  return {
    index,
    commandNumber: frame.commandNumber,
    nowMs: frame.view.nowMs - frame.startMs,
    kind: frame.event.type,
    importance: IMPORTANCE.idle,
    sentence: t().labelled(valueText(value, slider.unit), result.headline),
    headline: result.headline,
    error: null,
  };
}

/** One step for each stretch of values in the same region. */
function stepsOf(stills: readonly SweepStill[]): readonly StepInfo[] {
  const steps: StepInfo[] = [];
  for (const [frame, { run, charted }] of stills.entries()) {
    const { slider, value, result } = charted.tryIt;
    const [step] = run.steps;
    if (step === undefined || stills[frame + 1]?.charted.tryIt.result.region === result.region)
      continue;
    const firstFrame = (steps.at(-1)?.frame ?? -1) + 1;
    const from = valueText(slider.values[firstFrame] ?? value, slider.unit);
    const values = firstFrame === frame ? from : t().range(from, valueText(value, slider.unit));
    const text = t().qualified(step.name, `${slider.label} ${values}`);
    steps.push({ ...step, name: t().qualified(step.name, values), text, firstFrame, frame });
  }
  return steps;
}
