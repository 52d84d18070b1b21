/**
 * Finds the causes of outcomes by replay. A fault is a cause if adding it to some subset of the other faults produces the
 * outcome, or lengthens it by more than a second. That names both faults of a pair that only does harm together, and both of
 * two faults that would each do the harm alone. A fault that comes after an outcome is never its cause.
 *
 * A repair, such as a shutdown or a setting's return, can be a cause too. It is left out alone only to test that repair, because
 * its fault would otherwise last forever, and seem to cause outcomes that came after its end.
 *
 * The subsets double with each fault, so only four faults are combined for an outcome, and the others stay in those replays.
 * Faults that last into the outcome are chosen first, and then those that were repaired last. The next eight faults are each
 * left out once, which finds any that the outcome needs.
 *
 * One pair of replays proves a cause, so further subsets are replayed only while some fault is not yet proven to be one.
 */
import { isSubset } from 'es-toolkit';
import type { Ms } from '#base/ids';
import type { TrackHandle } from '#sim/engine/track-handle';
import { faultsOf, namesMessage, startMsOf, type Fault } from '../vary/faults';
import { isDecided } from './decided';
import { FaultReplays, keyOf } from './fault-replays';
import { endOfOutcome } from './headline';
import { counterpartsIn, lengthOf, type Outcome } from './outcomes';
import { asPart, type Work } from './replays';

export const FAULTS_TRIED_MAX = 4;
const SINGLES_MAX = 8;
const LENGTHENS_BY_MS = 1_000;

export interface Verdict {
  readonly outcome: Outcome;
  /** The faults that caused the outcome, in the order of the run. */
  readonly causes: readonly Fault[];
  /** How many faults came before the end of the outcome, and how many of them were tried in every combination. */
  readonly counts: { readonly all: number; readonly combined: number };
  /** When the last command that targets one message by its id was given; null if there is none. No earlier fault can be left out. */
  readonly messageMs: Ms | null;
}

interface Search {
  readonly outcome: Outcome;
  /** Whether a fault began by the frame in which the outcome ended. */
  readonly isBefore: (fault: Fault) => boolean;
  /** Whether leaving out these faults removes the repair of a fault that stays in the run. */
  readonly leavesUnrepaired: (left: readonly Fault[]) => boolean;
  /** The faults that are left out in every combination. `singles` are left out only one at a time. */
  readonly tried: readonly Fault[];
  readonly singles: readonly Fault[];
  /** The outcome's length in each replay so far, keyed by the faults that were left out. */
  readonly lengths: Map<string, Ms | null>;
}

/** Finds the faults that caused each outcome by replaying the run without them. Returns one verdict for each outcome. */
export function* findCauses(
  run: TrackHandle,
  outcomes: readonly Outcome[],
): Work<readonly Verdict[]> {
  const faults = faultsOf(run, { includesRepairs: true });
  const lastMessage = run.commands.findLastIndex(namesMessage);
  const variable = faults.filter(({ position }) => position > lastMessage);
  const isRepairOf = ({ repairedBy }: Fault, repair: Fault): boolean =>
    repairedBy.some(({ position, isExact }) => isExact && position === repair.position);
  const leavesUnrepaired = (left: readonly Fault[]): boolean =>
    faults.some((fault) => !left.includes(fault) && left.some((one) => isRepairOf(fault, one)));
  const searches = outcomes.map((outcome): Search => {
    const given = run.commandNumberOf(endOfOutcome(run, outcome));
    const isBefore = ({ position }: Fault): boolean => position < given;
    const likely = byLikelihood(variable, outcome, isBefore);
    return {
      outcome,
      isBefore,
      leavesUnrepaired,
      tried: variable.filter((fault) => likely.slice(0, FAULTS_TRIED_MAX).includes(fault)),
      singles: likely.slice(FAULTS_TRIED_MAX, FAULTS_TRIED_MAX + SINGLES_MAX).filter(isBefore),
      lengths: new Map([[keyOf([]), lengthOf(counterpartsIn(run, outcome))]]),
    };
  });
  const replays = new FaultReplays(run);
  const once = replayEach(replays, searches, ({ tried, singles }) =>
    [...tried, ...singles].map((fault) => [fault]),
  );
  yield* asPart(once, 0, 0.5);
  yield* asPart(replayEach(replays, searches, combinationsOf), 0.5, 1);
  return searches.map((search) => {
    const { outcome, tried, isBefore } = search;
    const earlier = faults.filter(isBefore);
    const causes = earlier.filter((fault) => isProven(search, fault));
    const combined = earlier.filter((fault) => tried.includes(fault));
    return {
      outcome,
      causes,
      counts: { all: earlier.length, combined: combined.length },
      messageMs: lastMessage === -1 ? null : startMsOf(run, lastMessage),
    };
  });
}

/** All subsets of some faults, the empty subset first. Each subset keeps the order of the faults. */
export function subsetsOf(faults: readonly Fault[]): readonly (readonly Fault[])[] {
  return faults.reduce<Fault[][]>(
    (all, fault) => all.flatMap((one) => [one, [...one, fault]]),
    [[]],
  );
}

function byLikelihood(
  faults: readonly Fault[],
  outcome: Outcome,
  isBefore: Search['isBefore'],
): readonly Fault[] {
  if (!faults.some(isBefore)) return [];
  const distance = (fault: Fault): Ms =>
    isBefore(fault) ? Math.max(0, outcome.fromMs - fault.toMs) : Number.MAX_SAFE_INTEGER;
  const offset = ({ fromMs }: Fault): Ms => Math.abs(fromMs - outcome.fromMs);
  return faults.toSorted(
    (one, other) => distance(one) - distance(other) || offset(one) - offset(other),
  );
}

/** Replays the run without each set of faults that a search still needs. Searches for the same set share its replay. */
function* replayEach(
  replays: FaultReplays,
  searches: readonly Search[],
  setsOf: (search: Search) => readonly (readonly Fault[])[],
): Work<void> {
  const sets = new Map<string, { left: readonly Fault[]; wanted: Search[] }>();
  for (const search of searches) {
    for (const left of setsOf(search)) {
      const set = sets.get(keyOf(left)) ?? { left, wanted: [] };
      set.wanted.push(search);
      sets.set(keyOf(left), set);
    }
  }
  for (const [index, { left, wanted }] of [...sets.values()].entries()) {
    const asked = wanted.filter((search) => left.length === 1 || !isComplete(search));
    if (asked.length === 0) continue;
    const work = replays.without(left, {
      further: asked.flatMap(({ tried }) => (isSubset(tried, left) ? tried : [])),
      isEnough: (replay, stage) => asked.every(({ outcome }) => isDecided(replay, outcome, stage)),
    });
    const replay = yield* asPart(work, index / sets.size, (index + 1) / sets.size);
    for (const { outcome, lengths } of asked)
      lengths.set(keyOf(left), lengthOf(counterpartsIn(replay, outcome)));
  }
}

/** The sets of two or more faults to leave out. A set with a fault that the outcome needs rarely shows anything, so it comes last. */
function combinationsOf(search: Search): readonly (readonly Fault[])[] {
  const rankOf = (left: readonly Fault[]): number =>
    Number(left.some((fault) => isNeeded(search, fault)));
  return subsetsOf(search.tried)
    .filter(({ length }) => length > 1)
    .sort((one, other) => rankOf(one) - rankOf(other));
}

/** Whether the search can stop, because every tried fault is a proven cause. */
function isComplete(search: Search): boolean {
  return search.tried.every((fault) => !search.isBefore(fault) || isProven(search, fault));
}

/** The outcome's length without the faults in `left`; null if the outcome then does not happen, and undefined before that replay. */
function without({ lengths }: Search, left: readonly Fault[]): Ms | null | undefined {
  return lengths.get(keyOf(left));
}

function isNeeded(search: Search, fault: Fault): boolean {
  return without(search, [fault]) === null;
}

function isProven(search: Search, fault: Fault): boolean {
  return subsetsOf(search.tried.filter((one) => one !== fault)).some((left) => {
    const [ms, withoutMs] = [without(search, left), without(search, [...left, fault])];
    if (ms === undefined || withoutMs === undefined) return false;
    return isWorse(ms, withoutMs) && !search.leavesUnrepaired(left);
  });
}

/** Whether an outcome of length `ms` is noticeably worse than one of `thanMs`. Null means that the outcome does not happen. */
function isWorse(ms: Ms | null, thanMs: Ms | null): boolean {
  return ms !== null && (thanMs === null || ms > thanMs + LENGTHENS_BY_MS);
}
