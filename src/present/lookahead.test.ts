import { expect, test } from 'vitest';
import { lesson } from '#worker/testing/lesson';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { Lookahead } from './lookahead';

test('a scenario is opened once for all its steps, and is released at the end', async () => {
  const requests: string[] = [];
  const ahead = new Lookahead(
    new Session(realSimulator(({ type }) => void requests.push(type)).simulator),
  );
  await ahead.prepare(
    ['append', 'refuse'].map((label) => ({ scenarioId: lesson.id, beat: label })),
  );
  expect(requests).toEqual(['openScenario']);
  ahead.end();
  await expect.poll(() => requests).toEqual(['openScenario', 'closeRun']);
});

test('an unknown scenario is rejected, and the next lookup still works', async () => {
  const ahead = new Lookahead(new Session(realSimulator().simulator));
  await expect(ahead.runOf({ scenarioId: 'nowhere', beat: 'start' })).rejects.toThrow(/nowhere/);
  expect((await ahead.runOf({ scenarioId: lesson.id, beat: 'append' })).title).toBe(lesson.title);
});
