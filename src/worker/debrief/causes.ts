/**
 * Finds the causes of outcomes by replay. A fault is a cause if adding it to some subset of the others produces the
 * outcome, or lengthens it by more than a second. That names both faults of a pair that only does harm together, and
 * both of two that would each do it alone.
 *
 * The subsets double with each fault, so only four are tried for an outcome, and the others stay in every replay. Those
 * that last into the outcome come first, and then those that were repaired last. A fault that comes after an outcome
 * is never its cause.
 */
import type { Ms } from '../../core/ids';
import type { TrackHandle } from '../../engine/track-handle';
import { namesMessage } from '../vary';
import { faultsOf, startMsOf, type Fault } from '../vary/faults';
import { counterpartsIn, lengthOf, type Outcome } from './outcomes';
import { asPart, isDecided, replayWithout, type Work } from './replays';

export const FAULTS_TRIED_MAX = 4;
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
  /** The faults before the end of the outcome that were tried, and are no causes. */
  readonly bystanders: readonly Fault[];
  /** Those that were not tried, because there were too many or because of `messageMs`. */
  readonly untried: readonly Fault[];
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
  const trials = outcomes.map((outcome) => ({
    outcome,
    tried: mostLikely(variable, outcome),
    // By subset: bit i is set if `tried[i]` is in it.
    lengths: new Map<number, Ms | null>(),
  }));
  // Outcomes that try the same faults share their replays.
  const replays = new Map<string, { left: Fault[]; asked: [(typeof trials)[number], number][] }>();
  for (const trial of trials) {
    const all = 2 ** trial.tried.length - 1;
    trial.lengths.set(all, lengthOf(counterpartsIn(run, trial.outcome)));
    for (let subset = 0; subset < all; subset += 1) {
      const left = trial.tried.filter((_, index) => (subset & (1 << index)) === 0);
      const key = left.map(({ position }) => position).join();
      const replay = replays.get(key) ?? { left, asked: [] };
      replay.asked.push([trial, subset]);
      replays.set(key, replay);
    }
  }
  for (const [index, { left, asked }] of [...replays.values()].entries()) {
    const work = replayWithout(run, left, (replay, lastCommandMs) =>
      asked.every(([{ outcome }]) => isDecided(replay, outcome, lastCommandMs)),
    );
    const replay = yield* asPart(work, index / replays.size, (index + 1) / replays.size);
    for (const [{ outcome, lengths }, subset] of asked)
      lengths.set(subset, lengthOf(counterpartsIn(replay, outcome)));
  }
  return trials.map(({ outcome, tried, lengths }) => {
    const earlier = faults.filter((fault) => isBefore(fault, outcome));
    const causes = causesAmong(tried, lengths).filter(({ fault }) => earlier.includes(fault));
    const others = earlier.filter((one) => !causes.some(({ fault }) => fault === one));
    return {
      outcome,
      causes,
      bystanders: others.filter((fault) => tried.includes(fault)),
      untried: others.filter((fault) => !tried.includes(fault)),
      messageMs: lastMessage === -1 ? null : startMsOf(run, lastMessage),
    };
  });
}

/** Without a network, an outcome can come in the same millisecond as its cause. */
function isBefore(fault: Fault, { toMs }: Outcome): boolean {
  return fault.fromMs <= toMs;
}

/** In the order of the run. */
function mostLikely(faults: readonly Fault[], outcome: Outcome): readonly Fault[] {
  if (!faults.some((fault) => isBefore(fault, outcome))) return [];
  const distance = (fault: Fault): Ms =>
    isBefore(fault, outcome) ? Math.max(0, outcome.fromMs - fault.toMs) : Number.MAX_SAFE_INTEGER;
  const offset = ({ fromMs }: Fault): Ms => Math.abs(fromMs - outcome.fromMs);
  const chosen = faults
    .toSorted((one, other) => distance(one) - distance(other) || offset(one) - offset(other))
    .slice(0, FAULTS_TRIED_MAX);
  return faults.filter((fault) => chosen.includes(fault));
}

function causesAmong(tried: readonly Fault[], lengths: ReadonlyMap<number, Ms | null>): Cause[] {
  const lengthWith = (subset: number): Ms | null => lengths.get(subset) ?? null;
  const all = 2 ** tried.length - 1;
  return tried.flatMap((fault, index) => {
    const bit = 1 << index;
    const isCause = [...lengths.keys()].some(
      (others) => (others & bit) === 0 && isWorse(lengthWith(others | bit), lengthWith(others)),
    );
    const aloneMs = lengthWith(0) === null ? lengthWith(bit) : null;
    return isCause ? { fault, withoutMs: lengthWith(all & ~bit), aloneMs } : [];
  });
}

/** Compares two lengths of an outcome, where null means that it does not happen. */
export function isWorse(ms: Ms | null, thanMs: Ms | null): boolean {
  return ms !== null && (thanMs === null || ms > thanMs + LENGTHENS_BY_MS);
}
