import { faultsFor, WHAT_IF_FAULTS } from '../../lessons/what-if';
import { forkAt } from '../../engine/fork';
import { whatIfId, type AskedWhatIf } from '../../lessons/what-if-id';
import { questionOf } from '../../lessons/what-if-question';
import { scriptOf } from '../frames/subject/script';
import { whatIf as t } from '../messages/what-if';
import { newRun } from '../runs/load-run';
import type { OpenRun } from '../runs/open-run';
import type { RunContext } from '../runs/run-context';
import { sharedSteps } from '../scenarios/lesson';
import { withProgress } from '../tasks/long-task';
import { checkFrame } from '../validation/check-frame';
import { Rejection } from '../validation/rejection';
import { answerOf, type WhatIfAnswer } from './answer';
import { narrationOf } from './narration';
import { playOut } from './play-out';

/** The run that answers a question about a frame of `origin`. It is never stored. */
export async function whatIfRun(
  { repository, scenarios }: Pick<RunContext, 'repository' | 'scenarios'>,
  origin: OpenRun,
  asked: AskedWhatIf,
): Promise<OpenRun> {
  const fork = forkAt(origin.track, checkFrame(origin.track, asked.frame, 'frame'));
  const copy = fork.track.upTo(fork.step);
  const offers = faultsFor(asked.target, copy.end.view, copy.partitionNames.length > 0);
  const fault = WHAT_IF_FAULTS.includes(asked.fault) ? (offers[asked.fault] ?? []) : [];
  if (fault.length === 0)
    throw new Rejection({ kind: 'input', field: null }, () => ({
      reason: t().notPossible,
      advice: t().chooseAnother,
    }));

  const played = await withProgress(playOut(copy, fault), t().computing);
  const { track, start } = played;
  const without = await withProgress(playOut(fork.track.upTo(fork.step), []), t().computing);
  const answer = (): WhatIfAnswer => answerOf(played, without);

  const lesson = scenarios.cached(origin.run.scenarioId);
  const script =
    origin.narration?.script ?? scriptOf(lesson, origin.track, sharedSteps(lesson, origin.track));
  const question = (): string => questionOf(asked);
  const identity = {
    runId: whatIfId(asked),
    kind: 'scenario',
    scenarioId: null,
    forkedFrom: null,
  } as const;
  return {
    ...newRun(
      repository,
      { ...origin.run, ...identity, title: repository.titleOf(origin.run) },
      track,
    ),
    playhead: start,
    isEphemeral: true,
    narration: narrationOf({ ...played, question, answer, staging: script.stagingAt(asked.frame) }),
  };
}
