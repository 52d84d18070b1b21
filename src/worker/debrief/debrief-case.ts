import type { TimelineModel } from '#engine/timeline-model';
import type { TrackHandle } from '#engine/track-handle';
import { paragraph, namedPartitions } from '#i18n/words';
import targets from '#texts/targets';
import t from '#texts/debrief-outcomes';
import type { Account, Debrief, DebriefQuery, Remedy } from '../protocol';
import { faultsOf } from '../vary/faults';
import { accountOf } from './account';
import { findCauses, type Verdict } from './causes';
import { choose, type Chosen } from './choose';
import { frameOfOutcome, headlineOfOutcome, placeOf } from './headline';
import type { Outcome } from './outcomes';
import { findRecovery, type Recovery } from './recovery';
import { remedyOf, RemedySearch, type Trial } from './remedy';
import { endMsOf, type Work } from './replays';
import { harmlessSteps, linesOf, stepsOf } from './story';

/** Computes one debrief. It keeps the results of its replays, so that a change of language only needs new texts. */
export class DebriefCase {
  private readonly chosen: Chosen;
  private verdict: Verdict | undefined;
  private recovery: Recovery | null | undefined;
  private trial: Trial | null | undefined;

  constructor(
    track: TrackHandle,
    private readonly query: DebriefQuery,
  ) {
    this.chosen = choose(track, query);
  }

  /** The part of the debrief that needs no replay; null if the run has no outcome of the kind that was asked for. */
  debrief(): Debrief | null {
    const { run, outcome, lastFrame, earlierMs, among } = this.chosen;
    const partition = run.partitionNames[outcome?.partition ?? 0] ?? null;
    if (outcome === null) {
      if ('kind' in this.query.of) return null;
      const headline = paragraph([
        t().harmless,
        ...(partition === null ? [] : [t().forExample(partition)]),
      ]);
      return {
        kind: null,
        partition: null,
        frame: lastFrame,
        headline,
        place: null,
        earlierMs,
        among,
      };
    }
    const frame = Math.min(lastFrame, frameOfOutcome(run, outcome));
    const text = headlineOfOutcome(run, outcome);
    const headline = partition === null ? text : targets().about(partition, text);
    return {
      kind: outcome.kind,
      partition,
      frame,
      headline,
      place: placeOf(run, outcome, frame),
      earlierMs,
      among,
    };
  }

  *account(): Work<Account> {
    const { run, outcome, sinceMs, alsoIn } = this.chosen;
    if (outcome === null) {
      const faults = faultsOf(run).filter(({ fromMs }) => fromMs >= sinceMs);
      const steps = harmlessSteps(run.inPartition(0), faults, {
        fromMs: sinceMs,
        toMs: endMsOf(run),
      });
      return { mechanism: null, lines: linesOf(run, steps), notes: [], recovery: null };
    }
    const verdict = yield* this.verdictOn(outcome);
    const steps = yield* stepsOf(run, verdict);
    if (this.recovery === undefined) this.recovery = yield* findRecovery(run, verdict);
    const account = accountOf(run, verdict, { steps, recovery: this.recovery });
    const elsewhere = alsoIn.length === 0 ? [] : [t().alsoIn(namedPartitions(alsoIn))];
    return { ...account, notes: [...elsewhere, ...account.notes] };
  }

  *remedy(model: TimelineModel<unknown>): Work<Remedy | null> {
    const { run, outcome } = this.chosen;
    if (outcome === null) return null;
    if (this.trial === undefined)
      this.trial = yield* new RemedySearch(model, run).find(yield* this.verdictOn(outcome));
    return this.trial === null ? null : remedyOf(run, outcome, this.trial);
  }

  private *verdictOn(outcome: Outcome): Work<Verdict> {
    // Faults from before an experiment count too, so that an outcome has one answer, however it is asked for.
    this.verdict ??= (yield* findCauses(this.chosen.run, [outcome]))[0];
    if (this.verdict === undefined) throw new Error('an outcome has no verdict');
    return this.verdict;
  }
}
