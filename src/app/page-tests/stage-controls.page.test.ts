import { beforeEach, expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  dialog,
  expectAbsent,
  expectSentence,
  expectText,
  field,
  fill,
  find,
  link,
  load,
  menuItem,
  open,
  press,
  stayPausedAfterActions,
} from '../testing/user';

beforeEach(stayPausedAfterActions);

test('each control of the sandbox takes one click, and Sandbox continues the run', async () => {
  await open('#/sandbox');
  await click(button('Pause the controller'));
  await button('Resume the controller');
  await click(button('acks=1'));
  expect(await button('acks=1')).toHaveAttribute('aria-pressed', 'true');
  await click(button('Lower the rate of writes'));
  await expectText(byRole('group', 'the rate of writes'), 'only Send');
  await click(button('Crash broker 3'));
  await button('Restart broker 3');

  await load('#/kafka/slow-follower/0');
  await expectAbsent('controls');
  await click(link('Sandbox'));
  await button('Restart broker 3');
});

test('MiniKafka’s calls work beside the stage and in a presentation, and My runs leads back', async () => {
  await open('#/sandbox');
  await click(button('Crash broker 3'));
  await expectAbsent('calls');
  await click(button('New'));
  await click(menuItem(/^MiniKafka/));
  await click(button('Raise the lag limit in a new run'));
  await expectText('calls', 'lag limit 1');
  await click(button('refresh_isr()'));
  await expectText('caption-text', 'The ISR stays');

  await press('p');
  await expectAbsent('inspector');
  await click(button('append()'));
  await click(button('fetch_followers_once()'));
  expect(await find('producer')).toHaveAccessibleName(/acknowledged/i);

  await press('p');
  await click(button('New'));
  await click(menuItem('My runs…'));
  await click(button(/^Sandbox, Apache Kafka /));
  await expectText('title', 'Sandbox, Apache Kafka');
});

test('a challenge has only its own controls, which solve it', async () => {
  await open('#/kafka/follower-leaves-the-isr/try');
  await click(button(/^Next/, 'step-buttons'));
  await click(button(/^Try the challenge/, 'step-buttons'));
  await button('Send a record');
  expect((await find('controls')).innerHTML).not.toMatch(/aria-label="(Crash|Pause|acks)/);
  await click(button('Disconnect broker 2 from broker 1'));
  await click(button('Send a record'));
  await click(button(/^Run the clock/));
  await expectText('conclusion', 'Solved');
});

test('“run until” checks its time limit, and stops there', async () => {
  await open('#/kafka/slow-follower/healthy');
  await press('b');
  await press('u');
  const form = await dialog();
  await fill(field('Until', form), 'leaderChange');
  await fill(field('Time limit (ms)', form), '0');
  await expectText(form, '0 is below the minimum of 1');
  await fill(field('Time limit (ms)', form), '2000');
  await expectText(form, 'The clock stops at the limit of 2 s');
  await click(button('Run', form));
  await press('End');
  await expectSentence('Broker 1 is still the leader');
});
