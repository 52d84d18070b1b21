/**
 * Finds the causes of outcomes by replay. A fault is a cause if adding it to some subset of the others produces the
 * outcome, or lengthens it by more than a second. That names both faults of a pair that only does harm together, and
 * both of two that would each do it alone.
 *
 * The subsets double with each fault, so only four are combined for an outcome, and the others stay in those replays.
 * Those that last into the outcome come first, and then those that were repaired last. The next eight are each left
 * out once, which finds any that the outcome needs. A fault that comes after an outcome is never its cause.
 */
import type { Ms } from '../../core/ids';
import type { TrackHandle } from '../../engine/track-handle';
import { namesMessage } from '../vary';
import { faultsOf, startMsOf, type Fault } from '../vary/faults';
import { counterpartsIn, lengthOf, type Outcome } from './outcomes';
import { asPart, isDecided, replayWithout, type Work } from './replays';

export const FAULTS_TRIED_MAX = 4;
const SINGLES_MAX = 8;
const LENGTHENS_BY_MS = 1_000;

export interface Cause {
  readonly fault: Fault;
  /** The length of the outcome without this fault alone; null if it then does not happen. */
  readonly withoutMs: Ms | null;
  /** Its length with this fault and none of the others that were tried; null unless the fault then produces it. */
  readonly aloneMs: Ms | null;
}

export interface Verdict {
  readonly outcome: Outcome;
  /** In the order of the run. */
  readonly causes: readonly Cause[];
  /** The faults before the end of the outcome that were tried in every combination, and are no causes. */
  readonly bystanders: readonly Fault[];
  /** How many faults came before the end of the outcome, and how many of them were tried in every combination. */
  readonly counts: { readonly all: number; readonly combined: number };
  /** When the last command on a single message was given; null if the run has none. Nothing before it can be varied. */
  readonly messageMs: Ms | null;
}

/** One verdict for each outcome. Faults that were over before `sinceMs` are taken as given. */
export function* findCauses(
  run: TrackHandle,
  outcomes: readonly Outcome[],
  sinceMs: Ms = -Infinity,
): Work<readonly Verdict[]> {
  const faults = faultsOf(run).filter(({ toMs }) => toMs >= sinceMs);
  const lastMessage = run.commands.findLastIndex(namesMessage);
  const variable = faults.filter(({ position }) => position > lastMessage);
  const trials = outcomes.map((outcome) => {
    const likely = byLikelihood(variable, outcome);
    return {
      outcome,
      tried: variable.filter((fault) => likely.slice(0, FAULTS_TRIED_MAX).includes(fault)),
      singles: likely
        .slice(FAULTS_TRIED_MAX, FAULTS_TRIED_MAX + SINGLES_MAX)
        .filter((fault) => isBefore(fault, outcome)),
      // By the faults that were left out.
      lengths: new Map([[keyOf([]), lengthOf(counterpartsIn(run, outcome))]]),
    };
  });
  // Outcomes that try the same faults share their replays.
  const replays = new Map<string, { left: readonly Fault[]; asked: typeof trials }>();
  for (const trial of trials) {
    for (const left of [...subsetsOf(trial.tried).slice(1), ...trial.singles.map((one) => [one])]) {
      const replay = replays.get(keyOf(left)) ?? { left, asked: [] };
      replay.asked.push(trial);
      replays.set(keyOf(left), replay);
    }
  }
  for (const [index, { left, asked }] of [...replays.values()].entries()) {
    const work = replayWithout(run, left, (replay, lastCommandMs) =>
      asked.every(({ outcome }) => isDecided(replay, outcome, lastCommandMs)),
    );
    const replay = yield* asPart(work, index / replays.size, (index + 1) / replays.size);
    for (const { outcome, lengths } of asked)
      lengths.set(keyOf(left), lengthOf(counterpartsIn(replay, outcome)));
  }
  return trials.map(({ outcome, tried, singles, lengths }) => {
    const without = (left: readonly Fault[]): Ms | null => lengths.get(keyOf(left)) ?? null;
    const earlier = faults.filter((fault) => isBefore(fault, outcome));
    const causes = earlier.flatMap((fault): Cause | [] => {
      if (tried.includes(fault)) return causeAmong(tried, fault, without) ?? [];
      const withoutMs = without([fault]);
      const isNeeded = singles.includes(fault) && isWorse(without([]), withoutMs);
      return isNeeded ? { fault, withoutMs, aloneMs: null } : [];
    });
    const combined = earlier.filter((fault) => tried.includes(fault));
    return {
      outcome,
      causes,
      bystanders: combined.filter((one) => !causes.some(({ fault }) => fault === one)),
      counts: { all: earlier.length, combined: combined.length },
      messageMs: lastMessage === -1 ? null : startMsOf(run, lastMessage),
    };
  });
}

/** The empty one first. Each keeps the order of the faults. */
export function subsetsOf(faults: readonly Fault[]): readonly (readonly Fault[])[] {
  return faults.reduce<Fault[][]>(
    (all, fault) => all.flatMap((one) => [one, [...one, fault]]),
    [[]],
  );
}

function keyOf(faults: readonly Fault[]): string {
  return faults
    .map(({ position }) => position)
    .sort((one, other) => one - other)
    .join();
}

/** Without a network, an outcome can come in the same millisecond as its cause. */
function isBefore(fault: Fault, { toMs }: Outcome): boolean {
  return fault.fromMs <= toMs;
}

function byLikelihood(faults: readonly Fault[], outcome: Outcome): readonly Fault[] {
  if (!faults.some((fault) => isBefore(fault, outcome))) return [];
  const distance = (fault: Fault): Ms =>
    isBefore(fault, outcome) ? Math.max(0, outcome.fromMs - fault.toMs) : Number.MAX_SAFE_INTEGER;
  const offset = ({ fromMs }: Fault): Ms => Math.abs(fromMs - outcome.fromMs);
  return faults.toSorted(
    (one, other) => distance(one) - distance(other) || offset(one) - offset(other),
  );
}

/** Null if the fault is no cause. `without` gives the outcome's length in the replay that leaves some of `tried` out. */
function causeAmong(
  tried: readonly Fault[],
  fault: Fault,
  without: (left: readonly Fault[]) => Ms | null,
): Cause | null {
  const others = tried.filter((one) => one !== fault);
  if (!subsetsOf(others).some((left) => isWorse(without(left), without([...left, fault]))))
    return null;
  return {
    fault,
    withoutMs: without([fault]),
    aloneMs: without(tried) === null ? without(others) : null,
  };
}

/** Compares two lengths of an outcome, where null means that it does not happen. */
export function isWorse(ms: Ms | null, thanMs: Ms | null): boolean {
  return ms !== null && (thanMs === null || ms > thanMs + LENGTHENS_BY_MS);
}
