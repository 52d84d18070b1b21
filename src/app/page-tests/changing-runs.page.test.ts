import { expect, test } from 'vitest';
import { lessonNumberOf } from '#content/course/order';
import {
  act,
  button,
  byRole,
  click,
  command,
  expectText,
  menuItem,
  open,
  stayPausedAfterActions,
} from '../testing/user';

test('a menu closes when another lesson opens', async () => {
  await open('#/kafka/follower-leaves-the-isr/0');
  await act('broker-1');
  const menu = await byRole('menu');
  location.hash = '#/kafka/deposed-leader-is-fenced/0';
  await expectText('run-number', `Lesson ${lessonNumberOf('deposed-leader-is-fenced')}`);
  await expect.poll(() => menu.isConnected).toBe(false);
});

test('a setting that starts a new run says so, and offers the way back', async () => {
  stayPausedAfterActions();
  await open('#/sandbox');
  await command('crash', { Process: '2' });
  const { hash } = location;
  await click(button('Change'));
  await click(menuItem(/^1 partition/));
  await click(menuItem(/^2 partitions/));
  await expectText('message', 'A new run has started');
  await click(button('Previous run', 'message'));
  await expect.poll(() => location.hash).toBe(hash);
});
