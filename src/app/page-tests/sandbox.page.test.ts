import { beforeEach, expect, test } from 'vitest';
import {
  all,
  button,
  click,
  command,
  expectAbsent,
  expectText,
  find,
  menuItem,
  open,
  press,
  stayPausedAfterActions,
} from '../testing/user';

beforeEach(async () => {
  stayPausedAfterActions();
  await open('#/sandbox');
});

async function disconnect(...links: readonly string[]): Promise<void> {
  for (const link of links) await click(button(`Disconnect ${link}`));
  await press('End');
}

const FOLLOWERS = ['broker 2 from broker 1', 'broker 3 from broker 1'];

test('each follower’s wire has its own sign, and one Undo takes a click on it back', async () => {
  await disconnect(...FOLLOWERS);
  await click(button('Reconnect broker 2 to broker 1'));
  await button('Disconnect broker 2 from broker 1');
  expect(all('link-cut')).toHaveLength(1);
  await click(button(/^Undo: /));
  await button('Reconnect broker 2 to broker 1');
  expect(all('link-cut')).toHaveLength(2);
});

test('a shared sign restores one link if its broker has another faulty link', async () => {
  await disconnect(...FOLLOWERS, 'broker 1 from the controller');
  await click(button(/^Reconnect broker . to broker .$/));
  await button(/^Disconnect broker . from broker 1$/);
  expect(all('link-cut')).toHaveLength(2);
});

test('the hint for a goal that has been met does not return in a new run', async () => {
  await click(button(/^Goal \d of|^All done/));
  await click(menuItem('Goal not met yet: Elect a leader'));
  await click(button('Hint', 'goals'));
  await find('goal-hint');
  await click(button('Crash broker 1'));
  await command('advance clock', { Milliseconds: '20000' });
  await expectAbsent('goal-hint');
  await click(button(/^New/));
  await click(menuItem(/MiniKafka/));
  await button('refresh_isr()');
  expect(all('goal-hint')).toEqual([]);
  await click(button(/^Goal \d of|^All done/));
  await menuItem('Goal met: Elect a leader');
});

test('Change shows Kafka’s name for a setting', async () => {
  await click(button('Change'));
  await expectText('menu', 'unclean.leader.election.enable');
});
