import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import { Session } from '../../run/session.svelte';
import { realSimulator } from '../../run/testing/real-simulator';
import { parseRoute } from '../../ui/routes/route';
import { addSubject } from './open-subject';
import { subjectOfRun } from './subjects';

test('a branch of a user’s lesson keeps the lesson’s captions in a browser that lacks it', async () => {
  const author = new Session(realSimulator().simulator);
  const text = readFileSync('src/files/markdown/testing/example.md', 'utf8');
  const { id } = await author.request({ type: 'addLesson', text, name: null, keep: true });
  await author.open({ type: 'openScenario', scenarioId: id, at: 'elected' });
  await author.perform({ type: 'advanceClock', ms: 100 });
  const branch = defined(author.run);
  expect([branch.kind, branch.steps[2]?.label]).toEqual(['branch', 'elected']);

  const { simulator } = realSimulator();
  const route = parseRoute((await addSubject(simulator, await subjectOfRun(author, branch))).hash);
  if (route.kind !== 'scenario') throw new Error('The file does not open on a run.');
  const reader = new Session(simulator);
  await reader.open({ type: 'openScenario', scenarioId: route.scenarioId, at: null });
  expect(reader.run?.steps).toEqual(branch.steps);
});
