import { within } from '@testing-library/dom';
import { describe, expect, test } from 'vitest';
import {
  all,
  button,
  byRole,
  click,
  expectAbsent,
  expectText,
  fill,
  find,
  frame,
  more,
  open,
  press,
  pressOn,
  reload,
  tab,
  textOf,
} from '../testing/user';

const MANAGER = 'kafka.server:type=ReplicaManager';
const CONTROLLER = 'kafka.controller:type=KafkaController';
const UNDER_REPLICATED = [MANAGER, 'UnderReplicatedPartitions'] as const;
const SHRINKS = [MANAGER, 'IsrShrinksPerSec'] as const;

type Bean = readonly [group: string, name: string];

async function at(place: string, panel: string): Promise<void> {
  await open(`#/kafka/${place}`);
  await tab(panel);
}

/** The lines of an MBean, after opening its group. */
async function linesOf([group, name]: Bean): Promise<HTMLElement> {
  const heading = await button(new RegExp(group), 'metrics');
  if (heading.getAttribute('aria-expanded') === 'false') await click(heading);
  const summary = await within(await find('metrics')).findByText(`name=${name}`);
  return summary.closest('tbody') ?? summary;
}

/** Expects what an MBean shows for a broker, or for all that share a line: was, now, change, since. */
async function expectLine(bean: Bean, of: string, cells: readonly string[]): Promise<void> {
  const lines = await linesOf(bean);
  const row = () =>
    [...lines.querySelectorAll('th')].find((one) => textOf(one) === of)?.parentElement;
  await expect.poll(() => [...(row()?.querySelectorAll('td') ?? [])].map(textOf)).toEqual(cells);
}

/** The values of a row of the table of single numbers, or of an MBean's first line. */
const now = (lines: Element): string => textOf([...lines.querySelectorAll('td')][1]);

describe('the Metrics panel', () => {
  test('a dead follower: the controller removes it, and no meter counts that', async () => {
    await at('dead-follower/23', 'Metrics');
    await expectLine([CONTROLLER, 'FencedBrokerCount'], 'controller', ['0', '1', '+1', 'here']);
    await expectLine(UNDER_REPLICATED, 'brokers 1, 2', ['0', '0', '', 'start']);
    await press('ArrowRight', 2);
    await expectLine(UNDER_REPLICATED, 'broker 1', ['0', '1', '+1', 'here']);
    await expectLine(SHRINKS, 'brokers 1, 2', ['0', '0', '', 'start']);
    await expectText('metrics', 'neither IsrShrinksPerSec nor IsrExpandsPerSec counts it');
  });

  test('the last change links to its frame', async () => {
    await at('dead-follower/34', 'Metrics');
    await pressOn(button(/frame 25/i, linesOf(UNDER_REPLICATED)), 'Enter');
    expect(frame()).toBe(25);
  });

  test('a slow follower: the AlterPartition response is counted', async () => {
    await at('slow-follower/38', 'Metrics');
    await expectText('metrics', 'Broker 1 has proposed the ISR {1, 2}');
    await expectLine(SHRINKS, 'brokers 1, 2, 3', ['0', '0', '', 'start']);
    await press('ArrowRight', 4);
    await expectLine(SHRINKS, 'broker 1', ['0', '1', '+1', 'here']);
    await open('#/kafka/slow-follower/62');
    await expectLine([MANAGER, 'IsrExpandsPerSec'], 'broker 1', ['0', '1', '+1', 'here']);
    await expectLine(SHRINKS, 'broker 1', ['1', '1', '', '42']);
  });

  test('a step that advances the clock shows what changed and where it was decided', async () => {
    await at('slow-follower/44', 'Metrics');
    await expectText('changed', 'Changed in this step (since frame 41):');
    await expectLine(SHRINKS, 'broker 1', ['0', '1', '+1', '42']);
    await tab('Why');
    await expectText('why', /high watermark/i);
    await byRole('table', undefined, 'why');
    await pressOn(button(/^Decided at frame 42/, 'inspector'), 'Enter');
    await byRole('table', undefined, 'why');
    await expect.poll(() => byRole('tabpanel')).toHaveFocus();
  });

  test('a crashed leader reports nothing, and the next one counts once it has the metadata', async () => {
    await at('leader-crash/36', 'Metrics');
    await expectLine([MANAGER, 'LeaderCount'], 'broker 2', ['0', '1', '+1', 'here']);
    await expectText('metrics', 'Broker 1 is down and reports no metrics.');
    await press('ArrowLeft');
    await expectText('metrics', 'Broker 2 is the elected leader but is not acting as one');
  });

  test('a partition without a leader is in no gauge of a broker', async () => {
    await at('last-replica-standing/29', 'Metrics');
    await expectText('metrics', 'The partition has no leader, so no broker counts it in');
    expect(now(await linesOf([CONTROLLER, 'OfflinePartitionsCount']))).toBe('1');
    await fill(byRole('combobox', undefined, 'metrics'), '1');
    expect(now(await linesOf(UNDER_REPLICATED))).toBe('0');
  });

  test('three metrics can be pinned in a run of the user, and a reload keeps them @full', async () => {
    const pin = (name: string) => button(`Pin ${name} to the stage`, linesOf([MANAGER, name]));
    await at('dead-follower/25', 'Metrics');
    await expectAbsent('pinned-metrics');
    await more('Branch here');
    await expectText('pinned-metrics', 'You can pin up to 3');
    for (const name of ['LeaderCount', 'IsrShrinksPerSec', 'PartitionCount', 'ProducerIdCount']) {
      await click(pin(name));
    }
    await expectText('message', 'The stage has room for 3 metrics. Unpin one of them first.');
    expect(await pin('ProducerIdCount')).toHaveAttribute('aria-pressed', 'false');
    await click(button('Unpin IsrShrinksPerSec'));
    await reload();
    await tab('Metrics');
    await expectText('pinned-metrics', /\(2 of 3\): ?LeaderCount × ?PartitionCount ×$/);
    expect(await pin('LeaderCount')).toHaveAttribute('aria-pressed', 'true');
  });
});

describe('the Client panel', () => {
  test('shows the describe output and the state that no tool shows', async () => {
    await at('slow-follower/38', 'Client view');
    await expectText('describe', 'Isr: 1,2,3 Elr:');
    await expectText('hidden', 'A pending AlterPartition');
    await expectText('hidden', 'Records above the high watermark');
    await expectText('client', 'no response yet');
  });

  test('after an election the new leader knows no latest offset yet', async () => {
    await at('leader-crash/36', 'Client view');
    const broker = await byRole('combobox', undefined, 'client');
    expect(broker).toHaveValue('2');
    await fill(broker, '1');
    await expectText('describe', /^Broker 1 is down, so the tool cannot connect\.$/);
    await fill(broker, '2');
    await expectText('describe', 'Leader: 2');
    const rows = [...(all('client')[0]?.querySelectorAll('tr') ?? [])];
    expect(textOf(rows[1]?.querySelector('td'))).toBe('none');
    expect(textOf(rows[2])).toContain('OFFSET_NOT_AVAILABLE');
    expect(textOf(rows[3])).toContain('UNKNOWN_LEADER_EPOCH');
  });

  test('an error has Kafka’s own words and says whether the record is written', async () => {
    await at('last-replica-standing/29', 'Client view');
    await expectText('describe', 'Leader: none');
    await open('#/minikafka/shrink-recover-fence/refuse');
    await expectText(
      'client',
      'Messages are rejected since there are fewer in-sync replicas than required.',
    );
    await expectText(
      'client',
      'This request wrote nothing, because it was rejected before the append.',
    );
  });
});
