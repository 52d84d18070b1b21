import { expect, test } from 'vitest';
import { breaking, lesson } from '../../worker/testing/lesson';
import { Page } from './page.svelte';
import { realSimulator } from './testing/real-simulator';

async function pageAt(hash: string): Promise<Page> {
  const page = new Page(realSimulator().simulator, () => true);
  await page.start(hash);
  return page;
}

test.each(['9999', 'no-beat'])('a scenario without the place %s opens at its start', async (at) => {
  const hash = `#/minikafka/${breaking.id}/${at}`;
  const followed = await pageAt('');
  await followed.follow(hash);
  for (const { session } of [await pageAt(hash), followed]) {
    await expect.poll(() => session.failure?.field).toBe('address, frame');
    expect(session.failure?.reason).toContain(at);
    expect(session.failure?.advice).toBe('The start of this scenario is open instead.');
    expect([session.run?.scenarioId, session.position]).toEqual([breaking.id, 0]);
  }
});

test.each([
  ['#/%zz', 'address'],
  ['#/minikafka/nothing', 'address, scenario'],
  ['#/run/nobody/3', 'address, run'],
])('%s names its wrong part and what is open instead', async (hash, field) => {
  const { session } = await pageAt(hash);
  await expect.poll(() => session.failure?.field).toBe(field);
  expect(session.failure?.advice).toContain(`“${lesson.title}” is open instead.`);
});

test('a message does not follow to another page', async () => {
  const page = await pageAt('');
  page.say('Copied.');
  await page.follow('#/kips');
  expect(page.controls.message).toBeNull();
});
