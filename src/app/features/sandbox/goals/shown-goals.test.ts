import { expect, test } from 'vitest';
import { SANDBOX_GOALS, type SandboxGoal } from '#core/sandbox-goal';
import { shownGoals } from './shown-goals';

const shown = (met: readonly SandboxGoal[], chips = 20) => shownGoals(met, chips, () => 1);

test('a newcomer has one open goal, also after the first commit', () => {
  expect(shown([])).toEqual(['commit']);
  expect(shown(['commit'])).toEqual(['commit', 'stall']);
});

test('three are open after that, whichever goal was met', () => {
  expect(shown(['commit', 'fenced'])).toEqual(['commit', 'fenced', 'stall', 'shrink', 'expand']);
});

test('the goals that were met first give way first, and the newest and the next one never', () => {
  const met = ['commit', 'election', 'shrink'] as const;
  expect(shown(met, 5)).toEqual(['election', 'shrink', 'stall', 'expand', 'rejection']);
  expect(shown(met, 0)).toEqual(['shrink', 'stall']);
  expect(shown(SANDBOX_GOALS, 2)).toEqual(SANDBOX_GOALS.slice(-2));
});
