import { expect, test } from 'vitest';
import { button, command, find, more, open, press, stayPausedAfterActions } from '../testing/user';

async function huesIn(part: string): Promise<readonly string[]> {
  return [...new Set((await find(part)).innerHTML.match(/(?<=var\(--)e\d/g))].toSorted();
}

test('after a failover in the sandbox, epochs have colours of their own', async () => {
  stayPausedAfterActions();
  await open('#/sandbox');
  await command('crash', { Process: '1' });
  await command('advance clock', { Milliseconds: '12000' });
  await press('End');
  await expect.poll(() => huesIn('timeline-area')).toEqual(['e0', 'e1']);
  await expect.poll(async () => (await huesIn('stage')).at(-1)).toBe('e1');
  await more('Space-time view');
  await button('Stage');
  await expect.poll(async () => (await huesIn('stage')).at(-1)).toBe('e1');
});
