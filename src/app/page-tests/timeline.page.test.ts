import { expect, test } from 'vitest';
import { all, button, click, expectText, find, frame, open, press, textOf } from '../testing/user';

const chapters = () => all('chapter').map((each) => each.getAttribute('aria-label'));

test('a lesson names its chapters as the playhead reaches them, and marks a wait with its length', async () => {
  await open('#/kafka/leader-failover/0');
  expect(chapters()).toEqual([]);
  await press('ArrowRight');
  expect(chapters()).toEqual(['“a” is written in epoch 0']);
  await press('End');
  expect(chapters()).toContain('Broker 2 is elected');
  await expectText('timeline-area', /\+[\d.]+ s/);
});

test('the lanes of lesson 7 end at its question', async () => {
  await open('#/kafka/deposed-leader-is-fenced/0');
  await click(button('Brokers and faults'));
  await press('PageDown', 3);
  const lanes = await find('lanes');
  expect(lanes.innerHTML).not.toMatch(/Broker 1, from frame \d+: out of sync/);
  await press('End');
  expect(lanes.innerHTML).toMatch(/Broker 1, from frame \d+: out of sync/);
});

test('the clock’s menu sets the speed and moves by frames', async () => {
  await open('#/kafka/leader-failover/0');
  await click(button('Speed and frames'));
  await click(button('4×'));
  expect(textOf(await find('pace'))).toBe('4× paused');
  await click(button(/^Next frame/));
  expect(frame()).toBe(1);
});
