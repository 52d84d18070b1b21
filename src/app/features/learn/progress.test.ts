import { expect, test } from 'vitest';
import type { RunInfo } from '#worker/protocol/index';
import { profileWith } from '../../ui/saved-work/testing/tabs';
import { LessonProgress } from './progress.svelte';

const lesson = (scenarioId: string) =>
  ({ scenarioId, isOwn: false, frames: 10, conclusion: { solvedAt: 9 } }) as RunInfo;

test('two tabs keep each other’s progress, which shows once it is stored', async () => {
  const { openTab } = profileWith();
  const [one, other] = [new LessonProgress(await openTab()), new LessonProgress(await openTab())];
  one.saw(lesson('a'), 9);
  other.saw(lesson('a'), 0);
  other.saw(lesson('b'), 9);
  expect([one.progressOf('a'), one.hasSolvedChallenge('a')]).toEqual(['new', false]);
  for (const tab of [one, other, new LessonProgress(await openTab())]) {
    await expect
      .poll(() => ['a', 'b'].map((id) => [tab.progressOf(id), tab.hasSolvedChallenge(id)]))
      .toEqual([
        ['finished', true],
        ['finished', true],
      ]);
  }
});
