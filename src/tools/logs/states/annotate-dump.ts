import { cite, trim, type Draft, type StateDraft } from './draft';
import { merges } from './log-steps';

/** How many states before and after the previous match are searched. */
const REACH = 200;

/**
 * Adds what the logs say to the states of a metadata dump: lines, offsets and facts, but never a state. Epochs place
 * them where they can, because a log's clock may be in any zone. Returns whether the dump covers the logs.
 */
export function annotateDump(dump: Draft, log: Draft): boolean {
  const { states } = dump;
  const byVersion = new Map(states.map((state, index) => [state.partitionEpoch, index]));
  let near = 0;
  const matches = log.states.map((state) => {
    const hint = state.partitionEpoch === null ? undefined : byVersion.get(state.partitionEpoch);
    const index = matchOf(state, states, hint ?? near);
    const match = states[index];
    if (match === undefined) return -1;
    absorb(match, state);
    // Output without a time was sorted to the front, so its place says nothing about its neighbours.
    return state.time === null ? -1 : (near = index);
  });

  for (const fact of log.facts) {
    if (fact.details.kind === 'gap' || fact.details.kind === 'detailsChanged') continue;
    const position = fact.afterState - log.omittedStates;
    const earliest = matches[position] ?? -1;
    const next = matches[position + 1] ?? -1;
    const latest = next < 0 ? states.length - 1 : Math.max(earliest, next - 1);
    const byTime = lastStateUntil(states, fact.time);
    // These lines report the state that they belong to.
    const isPinned = ['proposal', 'notEnoughReplicas'].includes(fact.details.kind) && earliest >= 0;
    const index = isPinned ? earliest : Math.min(Math.max(byTime, earliest), latest);
    dump.facts.push({ ...fact, afterState: index + dump.omittedStates });
  }
  dump.facts.sort((a, b) => a.afterState - b.afterState || (a.time ?? 0) - (b.time ?? 0));
  dump.omittedFacts += log.omittedFacts;
  trim(dump);
  // A shortened history has its own notice.
  return (
    dump.omittedStates > 0 ||
    log.states.every(
      ({ time, believed }, index) => time === null || believed || matches[index] !== -1,
    )
  );
}

/** The index of the dump's state with the same values that is closest in time, or -1. */
function matchOf(state: StateDraft, states: readonly StateDraft[], near: number): number {
  let best = -1;
  let bestDistance = Infinity;
  for (let index = Math.max(0, near - REACH); index < near + REACH; index++) {
    const candidate = states[index];
    if (candidate === undefined) break;
    if (!merges(state, candidate) || !hasVersion(candidate, states[index + 1], state)) continue;
    const hasTimes = state.time !== null && candidate.time !== null;
    const distance = hasTimes ? Math.abs((state.time ?? 0) - (candidate.time ?? 0)) : -index;
    if (distance < bestDistance) [best, bestDistance] = [index, distance];
  }
  return best;
}

function hasVersion(
  candidate: StateDraft,
  next: StateDraft | undefined,
  state: StateDraft,
): boolean {
  const version = state.partitionEpoch;
  if (version === null || candidate.partitionEpoch === null) return true;
  return version >= candidate.partitionEpoch && version < (next?.partitionEpoch ?? Infinity);
}

function absorb(target: StateDraft, state: StateDraft): void {
  for (const line of state.lines) cite(target, line);
  target.lineCount += state.lineCount - state.lines.length;
  target.highWatermark ??= state.highWatermark;
  target.underMinIsr ??= state.underMinIsr;
  if (state.unclean === true) target.unclean = true;
  if (target.offsets.length === 0) target.offsets = state.offsets;
}

function lastStateUntil(states: readonly StateDraft[], time: number | null): number {
  let [low, high] = [0, time === null ? 0 : states.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((states[middle]?.time ?? Infinity) <= (time ?? 0)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
