import { SANDBOX_GOALS, type SandboxGoal } from '#core/sandbox-goal';

/** The first commit happens by itself, so a newcomer sees one goal until they have met another. */
const NEWCOMER_GOALS = 2;

/** The goals that have a chip: the last of `met`, which is in the order of their meeting, and the next open ones. */
export function shownGoals(
  met: readonly SandboxGoal[],
  most: Record<'met' | 'open', number>,
): readonly SandboxGoal[] {
  const open = SANDBOX_GOALS.filter((goal) => !met.includes(goal));
  const next = open.slice(0, met.length < NEWCOMER_GOALS ? 1 : most.open);
  return [...met.slice(-(most.met + (open.length === 0 ? most.open : 0))), ...next];
}
