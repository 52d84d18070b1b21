import { expect, test } from 'vitest';
import {
  all,
  button,
  byRole,
  click,
  expectAbsent,
  expectText,
  find,
  frame,
  open,
  press,
  tab,
  textOf,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';
const next = () => click(button(/^Next/, 'step-buttons'));
const back = () => click(button(/Back/, 'step-buttons'));

test('a lesson opens at its start, and Next leads to its first event', async () => {
  await open('#/kafka/how-a-record-is-committed/0');
  await expectText('caption-text', /^Why can a record be on the leader.*Kafka keeps a list/);
  expect([frame(), all('record').length]).toEqual([0, 0]);
  await next();
  await expect.poll(() => all('record').length).toBeGreaterThan(0);
  expect(frame()).toBeGreaterThan(0);
});

test('a verdict stands above its step, and takes no press of its own', async () => {
  await open(`${EXPERIMENT}/refuse`);
  expect(textOf(await find('caption'))).not.toContain('Predict');
  await next();
  await expectAbsent('caption-text');
  expect(frame()).toBe(5);
  await click(button('{1}', 'caption'));
  await expectText(
    'guess-verdict',
    /^✗ Your guess: \{1\}\. Leaving the ISR is not permanent.* Answer: \{1, 2\}\.$/,
  );
  await expectText('step-code', /fetch_followers_once.*after follower catch-up: \[1, 2\] HW: 1/);
  expect(frame()).toBe(7);
  expect(await button(/^Next/, 'step-buttons')).toHaveFocus();
  await back();
  expect(await button(/Back/, 'step-buttons')).toHaveFocus();
  await click(button('{1, 2}', 'caption'));
  await expectText('guess-verdict', /^✓ Correct: \{1, 2\}\.$/);
  await next();
  await expectText('step-code', 'promote(tp, 2)');
  await expectAbsent('guess-verdict');
});

test('a loss is announced only after the question about it, whose verdict leads straight to the Try it', async () => {
  await open('#/kafka/unclean-leader-election/reused');
  await expectText('stage', 'not on leader');
  expect(textOf(await find('stage'))).not.toContain('lost');
  await expectAbsent('caption-alert');
  await next();
  await click(button('a, b', 'caption'));
  await find('guess-verdict');
  await expectText('stage', 'acked, lost');
  await find('caption-alert');
  await button(/^Try it/, 'step-buttons');
});

test('the control that a lesson asks for does what Next does, and starts no branch', async () => {
  await open('#/kafka/leader-and-followers/retried');
  await expectText('invitation', 'Your turn: Pause broker 3.');
  await click(button(/^Pause/, 'stage'));
  await expectText('invitation', 'Resume broker 3.');
  await expect.poll(() => location.hash).toBe('#/kafka/leader-and-followers/37');
  expect(await button(/^Next/, 'step-buttons')).toHaveFocus();
  await next();
  await expectAbsent('invitation');
  await expectAbsent('invited-control');
});

test('an ISR that no choice offers is marked on the stage, stays as a ghost, and reaches the recap', async () => {
  await open('#/kafka/leader-failover/unavailable');
  await next();
  for (const broker of [3, 2, 1, 2]) await click(`guess-broker-${broker}`);
  await click(button('Guess {1, 3}'));
  await expectText('caption', 'Answer: {2, 3}.');
  expect(all('ghost').map(textOf)).toEqual(['✗ Your guess', '✗ Not in your guess', '✓ Your guess']);
  await open('#/recap');
  await expectText('wrong-predictions', '{1, 3}');
});

test.each([
  ['Next', next],
  ['the key for the next step', () => press('PageDown')],
  ['the key for the next frame', () => press('ArrowRight')],
  ['the key for Play', () => press(' ')],
])('%s submits the brokers that are marked on the stage', async (_, goOn) => {
  await open('#/kafka/leader-failover/unavailable');
  await next();
  for (const broker of [2, 3]) await click(`guess-broker-${broker}`);
  await goOn();
  await expectText('caption', '✓ Correct: {2, 3}.');
});

test('a leader is picked in the cluster view too', async () => {
  await open('#/kafka/leader-imbalance/waiting');
  await next();
  await click('guess-broker-3');
  await expectText('caption', '✓ Correct: broker 3.');
});

test('Why explains the rejection in lesson 7, and not the repair that let the request through', async () => {
  await open('#/kafka/deposed-leader-is-fenced/fenced');
  await tab('Why');
  await expectText('why', /leader epoch/i);
});

test('a Try it names a region when it is entered, and gives its rule after the last', async () => {
  const regions = () => all('region').length;
  await open('#/minikafka/min-insync/try');
  await expect.poll(regions).toBe(1);
  await expectText('caption', 'Drag the slider');
  await open('#/minikafka/min-insync/try-3-all');
  await expect.poll(regions).toBe(2);
  await expectText('caption', 'Try the switch');
  await open('#/minikafka/min-insync/try-3-1');
  await expectText('caption', 'Only acks=all is ever checked');
});

test('Next leads to the Try it of a scenario that has no takeaway, and Back returns', async () => {
  await open('#/kafka/follower-gc-pause/back');
  await click(button(/^Try it/, 'step-buttons'));
  await expectText('caption', 'without a fetch');
  await back();
  await expectText('caption', 'Broker 3 rejoins the ISR');
});

test('Show all reveals the chart and the rule', async () => {
  await open('#/minikafka/isr-membership-conditions/try');
  await click(button('Show all'));
  expect(all('region')).toHaveLength(2);
  await expectText('caption', 'one failure removes it');
});

test('the last objective leads to the experiment, which has no clock and leads to the exercises', async () => {
  await open('#/minikafka/restart-and-promote/empty');
  await next();
  await click(button(/^Next lesson/));
  await expect.poll(() => location.hash).toContain('/shrink-recover-fence');
  expect(textOf(await find('clock'))).toBe('');
  await press('End');
  await next();
  await click(button(/^Exercise 1/));
  await click(button('Open the scenario'));
  await expectText('task', 'Keep a follower out of the ISR');
});

test('the chapter’s first printed line leads to its step, and not to the problem', async () => {
  await open('#/chapter');
  await click(byRole('link', 'Both replicas are in sync'));
  await expectText('step-code', 'initial ISR: [1, 2]');
});
