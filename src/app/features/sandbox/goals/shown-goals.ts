import { SANDBOX_GOALS, type SandboxGoal } from '#core/sandbox-goal';

/** The first commit happens by itself, so a newcomer sees one open goal until they have met another. */
const NEWCOMER_GOALS = 2;
const OPEN_GOALS_MAX = 3;

/**
 * The goals that have a chip. The goal that was met last and the next open one always do, and then a few more open ones
 * and the earlier met ones, as far as they fit. `met` is in the order of their meeting.
 */
export function shownGoals(
  met: readonly SandboxGoal[],
  room: number,
  widthOf: (goal: SandboxGoal) => number,
): readonly SandboxGoal[] {
  const open = SANDBOX_GOALS.filter((goal) => !met.includes(goal));
  const next = open.slice(0, met.length < NEWCOMER_GOALS ? 1 : OPEN_GOALS_MAX);
  const always = [...met.slice(-1), ...next.slice(0, 1)];
  let left = room;
  const shown = [...new Set([...always, ...next, ...met.toReversed()])].filter(
    (goal) => (left -= widthOf(goal)) >= 0 || always.includes(goal),
  );
  return [...met, ...next].filter((goal) => shown.includes(goal));
}
