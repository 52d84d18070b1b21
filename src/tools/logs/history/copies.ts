/** States that only repeat another one, mostly from a line that is out of order. They would read as changes or gaps. */
import { NO_LEADER, type PartitionState } from '../evidence';
import { isFromOutput, sameBrokers } from '../explain/partition';
import { CLOCK_SKEW_MS } from './bounds';

export function isCopy(states: readonly PartitionState[], index: number): boolean {
  return (
    isLateRejection(states, index) ||
    isAcrossProposal(states, index) ||
    isRelayedLate(states, index) ||
    isLoggedOutput(states, index)
  );
}

/** An output can fall between two consecutive epochs. Its time is from before the tool ran, so it can also be ahead of the logs. */
function isLoggedOutput(states: readonly PartitionState[], index: number): boolean {
  const state = states[index];
  if (index === 0 || state === undefined || !isFromOutput(state)) return false;
  const [before, next, later] = [states[index - 1], states[index + 1], states[index + 2]];
  if (state.leader === NO_LEADER && before?.leader === NO_LEADER)
    return next?.partitionEpoch === (before.partitionEpoch ?? NaN) + 1;
  return (
    later?.leader === state.leader &&
    !isFromOutput(later) &&
    sameBrokers(later.isr, state.isr) &&
    (later.time ?? NaN) - (state.time ?? NaN) <= CLOCK_SKEW_MS
  );
}

/** A ZooKeeper controller passes on the version that it knows, although the leader has changed the ISR since. */
function isRelayedLate(states: readonly PartitionState[], index: number): boolean {
  const state = states[index];
  if (state?.lines[0]?.form !== 'cachedLeaderInfo' || state.partitionEpoch === null) return false;
  // The leader's next expansion starts from the previous state's ISR, so the relayed state is outdated.
  const [before, next] = [states[index - 1], states[index + 1]];
  const isBetweenExpansions =
    state.lineCount === state.lines.filter(({ form }) => form === 'cachedLeaderInfo').length &&
    [before, next].every(
      (each) => each?.lines[0]?.form === 'expandingIsr' && each.leader === state.leader,
    );
  if (isBetweenExpansions && sameBrokers(before?.isr ?? null, next?.isr ?? null)) return true;
  let at = index - 1;
  while (at > 0 && states[at]?.partitionEpoch === null) at--;
  return at < index - 2 && states[at]?.partitionEpoch === state.partitionEpoch;
}

/** A leader rejects writes until it hears of the larger ISR, which a follower or an output can show first. */
function isLateRejection(states: readonly PartitionState[], index: number): boolean {
  const state = states[index];
  if (index < 2 || state?.believed !== true) return false;
  const grown = states[index - 1];
  const until = (grown?.time ?? NaN) + CLOCK_SKEW_MS;
  return (
    grown !== undefined &&
    (grown.lines[0]?.form === 'skippedBecomeFollower' || isFromOutput(grown)) &&
    [states[index - 2], state].every(
      (each) => (each?.isr?.length ?? 0) < (grown.isr?.length ?? 0),
    ) &&
    state.lines.every(({ form, time }) => form === 'notEnoughReplicas' && (time ?? NaN) <= until)
  );
}

/**
 * Where clocks differ, a follower's line can come just before the leader's proposal of that state, or just after the next
 * one. One partition epoch then stands on both sides of a state without any, and the closer of the two is out of place.
 */
function isAcrossProposal(states: readonly PartitionState[], index: number): boolean {
  const isBesideProposal =
    (index > 0 && states[index - 1]?.partitionEpoch === null) ||
    (index + 1 < states.length && states[index + 1]?.partitionEpoch === null);
  if (!isBesideProposal || (states[index]?.partitionEpoch ?? null) === null) return false;
  const distanceOf = (at: number, step: number): number => {
    if (Math.min(at, at + 2 * step) < 0) return NaN;
    const [own, between, other] = [states[at], states[at + step], states[at + 2 * step]];
    const isSame =
      between?.partitionEpoch === null &&
      typeof own?.partitionEpoch === 'number' &&
      other?.partitionEpoch === own.partitionEpoch &&
      other.leader === own.leader &&
      sameBrokers(other.isr, own.isr);
    return isSame ? Math.abs((between.time ?? 0) - (own.time ?? 0)) : NaN;
  };
  return (
    distanceOf(index, 1) <= distanceOf(index + 2, -1) ||
    distanceOf(index, -1) < distanceOf(index - 2, 1)
  );
}
