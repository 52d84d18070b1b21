import type { TimelineModel } from '#engine/timeline-model';
import type { TrackHandle } from '#engine/track-handle';
import type { Account, Remedy } from '../protocol';
import { accountOf } from './account';
import { findCauses } from './causes';
import { headlineOfOutcome } from './headline';
import type { Outcome } from './outcomes';
import { findRecovery } from './recovery';
import { remedyOf, RemedySearch } from './remedy';
import { asPart, type Work } from './replays';
import { stepsOf } from './story';

export interface Explained extends Account {
  readonly outcome: Outcome;
  readonly headline: string;
  /** The indexes of the causing faults in the run's commands, from 0. */
  readonly causes: readonly number[];
  readonly remedy: Remedy | null;
}

export function* explainRun(
  model: TimelineModel<unknown>,
  run: TrackHandle,
  outcomes: readonly Outcome[],
): Work<readonly Explained[]> {
  const verdicts = yield* asPart(findCauses(run, outcomes), 0, 0.5);
  const remedies = new RemedySearch(model, run);
  const explained: Explained[] = [];
  for (const [index, verdict] of verdicts.entries()) {
    const { outcome, causes } = verdict;
    const share = 0.5 + index / verdicts.length / 2;
    const steps = yield* asPart(stepsOf(run, verdict), share, share);
    const recovery = yield* asPart(findRecovery(run, verdict), share, share);
    const trial = yield* asPart(remedies.find(verdict), share, share);
    explained.push({
      ...accountOf(run, verdict, { steps, recovery }),
      outcome,
      headline: headlineOfOutcome(run, outcome),
      causes: causes.map(({ fault }) => fault.position),
      remedy: trial === null ? null : remedyOf(run, outcome, trial),
    });
  }
  return explained;
}
