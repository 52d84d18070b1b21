/** How to end a wait that still lasts. Each answer is tried on a copy of the run. */
import type { Command } from '../../core/command';
import type { Ms } from '../../core/ids';
import { scoreboardOf } from '../../core/scoreboard-of';
import type { TrackHandle } from '../../engine/track-handle';
import { paragraph, roundedDuration } from '../../i18n/words';
import { commandSentence } from '../../models';
import { debriefSteps as t } from '../messages/debrief-steps';
import { faultsOf, wasApplied, type Fault } from '../vary/faults';
import type { Verdict } from './causes';
import { counterpartsIn, isOfRecords, RECURS_WITHIN_MS, type Outcome } from './outcomes';
import { endMsOf, play, type Work } from './replays';
import { whyWaiting } from './waits';

/** Longer than it takes a leader to remove a follower, and a producer to notice a new leader, under the defaults. */
const PATIENCE_MS = 90_000;
/** A wait that ends this soon is as good as over. */
const AT_ONCE_MS = 1_000;

export interface Recovery {
  /** When the wait ends if nobody acts; null if it does not within {@link PATIENCE_MS}. */
  readonly aloneMs: Ms | null;
  /** Repairs that end it, or end it in half the time: those of as few causes as possible, and of these the quickest. */
  readonly repair: { readonly commands: readonly Command[]; readonly ms: Ms } | null;
}

/** Null if the outcome is over. */
export function* findRecovery(
  run: TrackHandle,
  { outcome, causes }: Verdict,
): Work<Recovery | null> {
  const mayLast = outcome.isOpen || endMsOf(run) - outcome.toMs <= RECURS_WITHIN_MS;
  if (!mayLast || outcome.harms.some(isOfRecords)) return null;
  const aloneMs = (yield* trial(run, outcome, []))?.ms ?? null;
  if (aloneMs !== null && aloneMs <= AT_ONCE_MS) return null;
  const isLasting = ({ toMs }: Fault): boolean => toMs === Infinity;
  const own = causes.map(({ fault }) => fault).filter(isLasting);
  const all = faultsOf(run).filter(isLasting);
  for (const choices of [...choicesAmong(own), all.length > own.length ? [all] : []]) {
    let best: Recovery['repair'] = null;
    for (const faults of choices) {
      const repair = yield* trial(
        run,
        outcome,
        faults.flatMap(({ missing }) => missing),
      );
      if (repair !== null && repair.ms < (best?.ms ?? Infinity)) best = repair;
    }
    if (best !== null && best.ms <= (aloneMs ?? Infinity) / 2) return { aloneMs, repair: best };
  }
  return { aloneMs, repair: null };
}

/** The subsets of some faults in groups of one size, smallest first. Those that undo an operator's setting come last. */
function choicesAmong(faults: readonly Fault[]): readonly (readonly (readonly Fault[])[])[] {
  const [, ...subsets] = faults
    .filter(({ missing }) => missing.length > 0)
    .reduce<Fault[][]>((all, fault) => all.flatMap((one) => [one, [...one, fault]]), [[]]);
  const rankOf = (subset: readonly Fault[]): number =>
    subset.length + (subset.some(({ isRequest }) => isRequest) ? faults.length : 0);
  const ranks = [...new Set(subsets.map(rankOf))].sort((one, other) => one - other);
  return ranks.map((rank) => subsets.filter((subset) => rankOf(subset) === rank));
}

/** How long the wait goes on after these commands, and those of them that applied. Null if it does not end well. */
function* trial(
  run: TrackHandle,
  outcome: Outcome,
  commands: readonly Command[],
): Work<Recovery['repair']> {
  const copy = run.upTo(run.commands.length);
  const endOf = (): Ms => Math.max(...counterpartsIn(copy, outcome).map(({ toMs }) => toMs));
  const isOver = (): boolean => endMsOf(copy) - endOf() >= RECURS_WITHIN_MS;
  const clock: Command = { type: 'advanceClock', ms: PATIENCE_MS + RECURS_WITHIN_MS };
  yield* play(copy, [...commands, clock], isOver);
  // A producer that gives up has stopped waiting, too.
  const hasWritten = acknowledgedIn(copy, outcome) > acknowledgedIn(run, outcome);
  if (!isOver() || (outcome.isOpen && outcome.kind === 'paused' && !hasWritten)) return null;
  const hasApplied = (index: number): boolean => wasApplied(copy, run.commands.length + index);
  // A wait belongs to the command before it.
  const applied = commands.filter(({ type }, index) =>
    hasApplied(type === 'advanceClock' ? index - 1 : index),
  );
  return { commands: applied, ms: endOf() - endMsOf(run) };
}

function acknowledgedIn(track: TrackHandle, { partition }: Outcome): number {
  const { view, history } = track.inPartition(partition).end;
  return scoreboardOf(view, history.produceRequests)?.acknowledged ?? 0;
}

/** Where no trial helped, the model's Why not still knows the next thing to do. */
export function recoveryText(
  run: TrackHandle,
  outcome: Outcome,
  { aloneMs, repair }: Recovery,
): string {
  const inSeconds = (ms: Ms): string => roundedDuration(Math.max(1, Math.ceil(ms / 1_000)) * 1_000);
  const alone = aloneMs === null ? [] : [t().endsAlone(inSeconds(aloneMs))];
  if (repair !== null) {
    const commands = repair.commands.map((one) =>
      one.type === 'advanceClock' ? t().waitFor(roundedDuration(one.ms)) : commandSentence(one),
    );
    return paragraph([...alone, t().endsAfter(inSeconds(repair.ms), paragraph(commands))]);
  }
  if (aloneMs !== null) return paragraph(alone);
  const role = outcome.kind === 'stuck' ? 'consumer' : 'producer';
  const whyNot = whyWaiting(run.inPartition(outcome.partition), role, run.frameCount - 1);
  const lasts = t().outlasts(roundedDuration(PATIENCE_MS));
  return whyNot === null ? lasts : paragraph([lasts, t().nextMove(whyNot.remedy)]);
}
