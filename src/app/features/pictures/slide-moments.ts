import { symptomFrame } from '#content/course/guides';
import type { QuestionInfo, RunInfo, StepInfo } from '#worker/protocol/index';
import type { Moment } from '../../run/moment';
import { Moments } from '../../run/moments';
import type { Session } from '../../run/session.svelte';
import { chartedTry, type ChartedTry } from '../try-it/figure-data';

export interface LoadedFigure {
  readonly step: StepInfo;
  readonly scenarioId: string | null;
  readonly moment: Moment;
  readonly charted: ChartedTry | null;
  /** The question that the figure answers, and the moment at which it is asked. */
  readonly question: QuestionInfo | undefined;
  readonly asked: Moment | null;
}

export async function loadFigure(
  { session, moments }: { session: Session; moments: Moments },
  run: RunInfo,
  step: StepInfo,
): Promise<LoadedFigure> {
  // The chart belongs to the step of a Try it, and not to the steps of a branch.
  const charted = step.automatic ? null : await chartedTry(session, run);
  const question = run.questions.find(({ answeredAt }) => answeredAt === step.frame);
  const asked = question === undefined ? null : await moments.at(question.askedAt);
  // A lesson's first caption asks about its problem.
  const { scenarioId, steps } = run;
  const shown = step.frame === 0 ? (symptomFrame(scenarioId, steps) ?? 0) : step.frame;
  return { step, scenarioId, moment: await moments.at(shown), charted, question, asked };
}
