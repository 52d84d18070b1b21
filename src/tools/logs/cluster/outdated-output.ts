// Where an output and the logs disagree, the worse state counts, unless the logs show the output's state at its time
// and go on after it. Either way, no stop is safe until there is a new output.

import { NO_LEADER, type PartitionEvidence } from '../evidence';
import { isSnapshotLine, sameBrokers } from '../explain/partition';

/**
 * Whether the logs show the last output's state at its time, and later states. Times alone do not suffice, because a shell
 * and a broker can be in different time zones.
 */
export function isOutputOutdated({ lastOutput, states }: PartitionEvidence): boolean {
  const takenAt = lastOutput?.takenAt ?? null;
  if (lastOutput === null || takenAt === null || states.at(-1)?.believed !== false) return false;
  const index = states.findLastIndex(({ time }) => time !== null && time <= takenAt);
  const [before, then, next] = [states[index - 1], states[index], states[index + 1]];
  if (then === undefined || next === undefined) return false;
  if (then.leader !== lastOutput.leader || !sameBrokers(then.isr, lastOutput.isr)) return false;
  if (then.lines.some((line) => !isSnapshotLine(line))) return true;
  // No broker logs a time without a leader, but losing one and electing one each take an epoch (EL-9).
  return (
    then.leader === NO_LEADER && (next.leaderEpoch ?? 0) - (before?.leaderEpoch ?? Infinity) >= 2
  );
}
