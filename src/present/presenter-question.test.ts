import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { defined } from '#core/testing/defined';
import { openTab } from '#worker/testing/worlds';
import PresenterQuestion from './PresenterQuestion.svelte';

test('the presenter reads each wrong guess with its own feedback', async () => {
  const scenarioId = 'deposed-leader-is-fenced';
  const { run } = await openTab({ scenarios }).ask({ type: 'openScenario', scenarioId, at: 0 });
  const props = { question: defined(run.questions[0]), state: '' };
  const items = render(PresenterQuestion, { props }).body.match(/<li.*?<\/li>/gs) ?? [];
  expect(items.map((item) => item.replace(/<[^>]*>/g, ''))).toEqual([
    expect.stringMatching(/^A FENCED_LEADER_EPOCH +✓/),
    expect.stringMatching(/^B no error Broker 1 did lead once/),
    expect.stringMatching(/^C NOT_ENOUGH_REPLICAS That error is for producers/),
  ]);
});
