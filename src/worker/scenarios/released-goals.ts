import type { Command } from '#core/command';
import type { Milestone } from '#lessons/scenario';
import { sameData } from '#core/same-data';

const SETTLE_IN_0_3: Command = { type: 'runUntil', until: { kind: 'settled' }, limitMs: 120_000 };

/**
 * The challenges of earlier releases whose solutions do not solve the current version, each with its goal and the clock command
 * that followed an action. The current version must use another clock command, since nothing else tells their attempts apart.
 */
const RELEASED = new Map<string, { clock: Command; goal: readonly Milestone[] }>([
  [
    'deposed-leader-is-fenced',
    {
      clock: { type: 'advanceClock', ms: 12_000 },
      goal: [{ of: 'state', expect: { fenced: [2], beliefs: { '2': { leader: 2 } } } }],
    },
  ],
  [
    'unclean-leader-election',
    {
      clock: { type: 'advanceClock', ms: 6_000 },
      goal: [{ of: 'state', expect: { values: { '3': ['a', 'b'] }, promises: { lost: 0 } } }],
    },
  ],
  [
    'topic-across-brokers',
    {
      clock: SETTLE_IN_0_3,
      goal: [
        {
          of: 'state',
          expect: { partitions: { 'orders-1': { leader: 3 }, 'audit-0': { leader: 3 } } },
        },
      ],
    },
  ],
  [
    'reading-from-a-follower',
    {
      clock: SETTLE_IN_0_3,
      goal: [
        { of: 'removedByLeader', broker: 3 },
        { of: 'state', expect: { readReplicas: { consumer: 3 } } },
      ],
    },
  ],
]);

/** The goal of an earlier release's challenge, if a stored attempt was made for that release; otherwise null. */
export function releasedGoalOf(
  scenarioId: string,
  attempt: readonly Command[],
): readonly Milestone[] | null {
  const released = RELEASED.get(scenarioId);
  if (released === undefined) return null;
  const isItsClock = (command: Command): boolean => sameData(command, released.clock);
  const hasOtherClock = attempt.some((one) => one.type === 'runUntil' && !isItsClock(one));
  return attempt.some(isItsClock) && !hasOtherClock ? released.goal : null;
}

/**
 * Whether a goal accepts a write that was sent before its leader was deposed. Work that was handed in under the stricter rule
 * keeps its grade, so this holds only for an attempt whose clock ran as the current challenge runs it, for up to `waitMs`.
 */
export function acceptsEarlyWrite(attempt: readonly Command[], waitMs: number): boolean {
  return attempt.some(
    (one) => one.type === 'runUntil' && one.limitMs === waitMs && !sameData(one, SETTLE_IN_0_3),
  );
}
