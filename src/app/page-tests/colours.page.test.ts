import { expect, test } from 'vitest';
import {
  button,
  click,
  command,
  find,
  more,
  open,
  press,
  stayPausedAfterActions,
} from '../testing/user';

async function huesIn(part: string): Promise<readonly string[]> {
  return [...new Set((await find(part)).innerHTML.match(/(?<=var\(--)e\d/g))].toSorted();
}

test('after a failover in the sandbox, epochs have colours of their own with and without Internals', async () => {
  stayPausedAfterActions();
  await open('#/sandbox');
  await command('crash', { Process: '1' });
  await command('advance clock', { Milliseconds: '12000' });
  await press('End');
  for (const level of ['Basic', 'Internals']) {
    await expect.poll(() => huesIn('timeline-area'), { message: level }).toEqual(['e0', 'e1']);
    await more('Space-time view');
    await expect.poll(async () => (await huesIn('stage')).at(-1)).toBe('e1');
    await click(button('Stage'));
    await more(level === 'Basic' ? 'Show the internals' : 'Hide the internals');
  }
});
