import { expect, test } from 'vitest';
import { COURSE } from '../../content/course/order';
import { defined } from '../../core/testing/defined';
import { sampled } from '../../testing/sweep';
import {
  act,
  all,
  button,
  byRole,
  click,
  expectText,
  field,
  fill,
  find,
  open,
  press,
  textOf,
} from '../testing/user';

/** A mark on the stage, and the items to choose in its menu; or a function that also fills in a form. */
type Action = readonly [mark: string, ...items: (string | RegExp)[]] | (() => Promise<void>);

const on = (broker: number, ...items: (string | RegExp)[]): Action => [
  `broker-${broker}`,
  ...items,
];
const produce = (acks: string): Action => ['producer-card', new RegExp(`acks=${acks}$`)];
const crash = (broker: number) => on(broker, /^Crash broker/);
const pause = (broker: number) => on(broker, /^Pause/);
const isolate = (broker: number) => on(broker, /^Isolate/);
const restore = (broker: number) => on(broker, /^Restore all/);
const produceTo = (broker: number, acks: string) =>
  on(broker, /^Produce to this/, new RegExp(`acks=${acks}$`));
/** Lets the clock run before the next action. */
const WAIT: Action = [''];
const shutDown = (broker: number) => on(broker, /^Shut down/);
const restart = (broker: number) => on(broker, 'Restart');
const electPreferred: Action = ['controller-card', /^Elect the preferred/];
const disconnectFromLeader = on(2, /^Disconnect from/, 'Broker 1');
const sendRecord: Action = ['producer-card', /^Send/];
/** From broker 2 to broker 3. */
const moveReplica = (throttle: string) => async () => {
  await act('controller-card', /^Reassign/);
  await click(byRole('checkbox', 'Broker 2'));
  await click(byRole('checkbox', 'Broker 3'));
  if (throttle !== '') await fill(field(/^Throttle/), throttle);
  const run = await button('Run');
  await expect.poll(() => run).toBeEnabled();
  await click(run);
};

const RIGHT = '✓ Right move.';

/** An attempt that does not solve a challenge, with a part of its verdict and of the solution behind the hint button. */
type Unfinished = [actions: Action[], verdict: string, solution?: string];

/** The solution of each challenge, and plausible other attempts. */
const ATTEMPTS: Record<(typeof COURSE)[number], [Action[], ...Unfinished[]]> = {
  'leader-and-followers': [
    [pause(2), produce('all'), produce('all')],
    [[produce('all')], 'broker 2 keeps fetching, so it copies each new record at once'],
    [[pause(2), produce('1')], RIGHT, 'Produce 1 more record.'],
  ],
  'how-a-record-is-committed': [
    // The fetch that the network lost must time out first, which takes longer than the lesson's usual pause.
    [disconnectFromLeader, produce('all'), restore(2)],
    [[produce('all')], 'each record is committed at once'],
    [[pause(2), produce('all')], RIGHT, 'Resume broker 2.'],
  ],
  'acks-and-min-isr': [
    [restart(2), produce('all')],
    [
      [produce('all')],
      'min.insync.replicas is 2, so acks=all writes are rejected.',
      'Restart broker 2.',
    ],
    [[restart(3)], RIGHT, 'Produce a record with acks=all.'],
  ],
  'follower-leaves-the-isr': [
    [disconnectFromLeader, produce('all')],
    [[disconnectFromLeader], RIGHT, 'Produce one.'],
    [[pause(2)], 'the controller removed it before the leader could.', 'Try again, and this time'],
  ],
  'follower-rejoins-the-isr': [
    [isolate(2), restore(2)],
    [[crash(2)], 'its process must keep running'],
    [[pause(2)], RIGHT, 'Resume broker 2.'],
  ],
  'leader-failover': [
    [crash(1), crash(2)],
    [[crash(1)], RIGHT, 'Crash or shut down broker 2.'],
    [[electPreferred], 'broker 1 leads and is healthy'],
  ],
  'deposed-leader-is-fenced': [
    [isolate(2), produceTo(2, 'all')],
    [[crash(2)], 'no longer thinks that it leads.', 'Try again, and this time isolate broker 2'],
    [
      [isolate(2), produce('all')],
      'no acks=all record is waiting at the deposed broker 2.',
      'Open broker 2’s menu',
    ],
  ],
  'log-truncation': [
    [isolate(2), produceTo(2, '1'), restore(2)],
    [[produce('1')], 'only a follower truncates its log'],
    [[isolate(2), restore(2)], 'has no record that the new leader, broker 1, lacks'],
  ],
  'unclean-leader-election': [
    [restart(3), crash(1), crash(2)],
    [[crash(1), crash(2)], 'That is a setback, because', 'Restart broker'],
    [[restart(3)], RIGHT, 'Crash or shut down broker 1.'],
  ],
  'retries-and-idempotence': [
    [crash(1)],
    [[crash(2)], 'another broker responded to the retry'],
    [
      [isolate(1)],
      'has missed the goal',
      'this time crash or shut down the leader with your first action',
    ],
  ],
  'topic-across-brokers': [
    [crash(2), WAIT, shutDown(4), WAIT, restart(4)],
    [[crash(1)], 'in audit-1'],
  ],
  'one-crash-many-partitions': [[crash(4)], [[crash(3)], 'orders-0']],
  'restarting-a-cluster': [
    [shutDown(1), WAIT, restart(1), WAIT, shutDown(2), WAIT, restart(2)],
    [[shutDown(1)], RIGHT, 'Restart broker 1.'],
    [[shutDown(1), shutDown(2)], 'min.insync.replicas'],
  ],
  'leader-imbalance': [
    [restart(3), electPreferred],
    [[electPreferred], 'broker 3 has shut down', 'Restart broker 3'],
  ],
  'disk-failure': [
    [on(3, /^Disk/, /^Repair/), restart(3)],
    [[restart(3)], 'disk is full', 'Repair'],
    [[on(3, /^Disk/, /^Repair/)], RIGHT, 'Restart broker 3'],
  ],
  'reading-from-a-follower': [
    [isolate(3), crash(3)],
    [[on(3, /^Disconnect from/, 'Broker 1'), sendRecord], RIGHT, 'Crash broker 3'],
    [[pause(3)], 'the consumer does not read from broker 3'],
  ],
  'moving-a-replica': [
    [moveReplica('1'), WAIT, ['controller-card', /^Remove the throttle/]],
    [[moveReplica('')], 'the replicas were moved without a throttle'],
    [[moveReplica('1')], RIGHT, 'Remove it in the controller’s menu'],
    [[shutDown(2)], 'replica list is', 'Reassign the partition to 1, 3, 4'],
  ],
};

const choose = (name: RegExp) => click(button(name, 'caption'));

async function attempt(actions: readonly Action[]): Promise<void> {
  for (const action of actions) {
    if (typeof action === 'function') await action();
    else await (action === WAIT ? press('End') : act(...action));
  }
  await press('End');
}

test.each(sampled(COURSE, 12, 2))(
  'the challenge of %s judges attempts, keeps its advice behind the hint button, and accepts its solution',
  async (id) => {
    const [solution, ...wrong] = ATTEMPTS[id];
    await open(`#/kafka/${id}/0`);
    await press('End');
    await choose(/^Try it/);
    await choose(/^Next/);
    await choose(/^Try the challenge/);
    await expectText('caption', 'Challenge:');
    for (const [actions, verdict, next] of wrong) {
      await attempt(actions);
      await expectText('verdict', verdict);
      if (next !== undefined) {
        expect(textOf(await find('caption'))).not.toContain(next);
        await choose(/^Show a hint/);
        await expectText('hint', /^Hint: .*\?$/);
        await choose(/^Show the solution/);
        await expectText('hint', next);
      }
      await choose(/^Try again/);
      await expectText('verdict', 'Click a broker, a client or the controller');
    }
    await attempt(solution);
    await expectText('caption', 'Solved');
    expect(all('invariant-alert')).toEqual([]);
  },
);

test('in a challenge, a broker’s record opens that broker’s menu', async () => {
  await open('#/kafka/leader-failover/0');
  await press('End');
  await choose(/^Try it/);
  await choose(/^Next/);
  await choose(/^Try the challenge/);
  await expectText('caption', 'Challenge:');
  await click(defined(all('record')[0]));
  expect(textOf(await byRole('menu'))).toContain('Crash broker 1');
});

test('a checklist ticks in words too, and each move closes the hint', async () => {
  await open('#/kafka/follower-rejoins-the-isr/0');
  await press('End');
  await choose(/^Try it/);
  await choose(/^Next/);
  await choose(/^Try the challenge/);
  await expectText('checklist', /To do: Broker 2 is out of the ISR.*To do: Broker 2 is back/);
  await choose(/^Show a hint/);
  await choose(/^Show the solution/);
  await expectText('hint', 'Click broker 2 and pause it');
  await attempt([pause(2)]);
  await expectText('checklist', /Done: Broker 2 is out of the ISR.*To do: Broker 2 is back/);
  await expectText('verdict', RIGHT);
  expect(await find('checklist')).toHaveAttribute('aria-live', 'polite');
  expect(textOf(await find('hint'))).toBe('');
});
