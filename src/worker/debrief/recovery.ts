/** How to end a wait that still lasts. Each answer is tried on a copy of the run. */
import type { Command } from '../../core/command';
import type { Ms } from '../../core/ids';
import { scoreboardOf } from '../../core/scoreboard-of';
import { finalScoreboard } from '../../engine/partitions/totals';
import type { TrackHandle } from '../../engine/track-handle';
import { paragraph, roundedDuration } from '../../i18n/words';
import { commandSentence } from '../../models';
import { debriefSteps as t } from '../messages/debrief-steps';
import { faultsOf, wasApplied, type Fault } from '../vary/faults';
import { FAULTS_TRIED_MAX, type Verdict } from './causes';
import { counterpartsIn, isOfRecords, RECURS_WITHIN_MS, type Outcome } from './outcomes';
import { endMsOf, play, type Work } from './replays';
import { whyWaiting } from './waits';

/** Longer than it takes a leader to remove a follower, and a producer to notice a new leader, under the defaults. */
const PATIENCE_MS = 90_000;
/** A wait that ends this soon is as good as over. */
const AT_ONCE_MS = 1_000;

/** How a wait ends after some commands. */
interface Ending {
  readonly commands: readonly Command[];
  readonly ms: Ms;
  /** How many acknowledged records are lost on the way, in all partitions. */
  readonly lost: number;
}

export interface Recovery {
  /** If nobody acts; null if the wait does not end within {@link PATIENCE_MS}. */
  readonly alone: Ending | null;
  /** Repairs that do better than waiting. Of these, those that lose the least, then the fewest, then the quickest. */
  readonly repair: Ending | null;
}

/** Null if the outcome is over. */
export function* findRecovery(
  run: TrackHandle,
  { outcome, causes }: Verdict,
): Work<Recovery | null> {
  const mayLast = outcome.isOpen || endMsOf(run) - outcome.toMs <= RECURS_WITHIN_MS;
  if (!mayLast || outcome.harms.some(isOfRecords)) return null;
  const alone = yield* trial(run, outcome, []);
  if (alone !== null && alone.ms <= AT_ONCE_MS) return null;
  const isBetter = ({ lost, ms }: Ending): boolean =>
    alone === null || lost < alone.lost || (lost === alone.lost && ms <= alone.ms / 2);
  const lasting = faultsOf(run).filter(({ toMs }) => toMs === Infinity);
  const isCause = ({ position }: Fault): boolean =>
    causes.some(({ fault }) => fault.position === position);
  // A fault that is no cause can still stand in the way of a repair.
  const likely = lasting.toSorted((one, other) => Number(isCause(other)) - Number(isCause(one)));
  const groups = [
    ...choicesAmong(likely.slice(0, FAULTS_TRIED_MAX)),
    ...(likely.length > FAULTS_TRIED_MAX
      ? [[lasting.filter(({ isRequest }) => isRequest !== true)]]
      : []),
  ];
  let repair: Ending | null = null;
  for (const choices of groups) {
    const found: Ending[] = [];
    for (const faults of choices) {
      const ending = yield* trial(
        run,
        outcome,
        faults.flatMap(({ missing }) => missing),
      );
      if (ending !== null && isBetter(ending)) found.push(ending);
    }
    const [best] = found.sort((one, other) => one.lost - other.lost || one.ms - other.ms);
    if (best !== undefined && best.lost < (repair?.lost ?? Infinity)) repair = best;
    if (repair?.lost === 0) break;
  }
  return { alone, repair };
}

/** The subsets of some faults in groups of one size, smallest first. Those that undo an operator's setting come last. */
function choicesAmong(faults: readonly Fault[]): readonly (readonly (readonly Fault[])[])[] {
  const [, ...subsets] = faults.reduce<Fault[][]>(
    (all, fault) => all.flatMap((one) => [one, [...one, fault]]),
    [[]],
  );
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
): Work<Ending | null> {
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
  return {
    commands: applied,
    ms: endOf() - endMsOf(run),
    lost: Math.max(0, lostIn(copy) - lostIn(run)),
  };
}

function lostIn(track: TrackHandle): number {
  return finalScoreboard(track)?.lost ?? 0;
}

function acknowledgedIn(track: TrackHandle, { partition }: Outcome): number {
  const { view, history } = track.inPartition(partition).end;
  return scoreboardOf(view, history.produceRequests)?.acknowledged ?? 0;
}

/** Where no trial helped, the model's Why not still knows the next thing to do. */
export function recoveryText(
  run: TrackHandle,
  outcome: Outcome,
  { alone, repair }: Recovery,
): string {
  const inSeconds = (ms: Ms): string => roundedDuration(Math.max(1, Math.ceil(ms / 1_000)) * 1_000);
  const lossOf = ({ lost }: Ending): readonly string[] =>
    lost > 0 ? [t().losesRecords(lost)] : [];
  const byItself = alone === null ? [] : [t().endsAlone(inSeconds(alone.ms)), ...lossOf(alone)];
  if (repair !== null) {
    const commands = repair.commands.map((one) =>
      one.type === 'advanceClock' ? t().waitFor(roundedDuration(one.ms)) : commandSentence(one),
    );
    return paragraph([
      ...byItself,
      t().endsAfter(inSeconds(repair.ms), paragraph(commands)),
      ...lossOf(repair),
    ]);
  }
  if (alone !== null) return paragraph(byItself);
  const role = outcome.kind === 'stuck' ? 'consumer' : 'producer';
  const whyNot = whyWaiting(run.inPartition(outcome.partition), role, run.frameCount - 1);
  const lasts = t().outlasts(roundedDuration(PATIENCE_MS));
  return whyNot === null ? lasts : paragraph([lasts, t().nextMove(whyNot.remedy)]);
}
