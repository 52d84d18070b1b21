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

describe('the charts', () => {
  const chart = (name: RegExp) => byRole('img', name, 'health-charts');

  test('follow the playhead, and show nothing that comes after it', async () => {
    await at('slow-follower/62', 'Metrics');
    await chart(/^ISR shrinks: 0 from 0 ms; 1 from 16 s\. ISR expansions: 0 from 0 ms; 1 from/);
    await chart(/^Under-replicated partitions: 0 from 0 ms; 1 from 16 s; 0 from/);
    await press('Home');
    await chart(/^ISR shrinks: 0 from 0 ms\. ISR expansions: 0 from 0 ms\.$/);
  });

  test('count a removal by the controller, beside the meter that misses it', async () => {
    await at('dead-follower/25', 'Metrics');
    await expectText(
      'health-charts',
      /1 ISR shrinks.*IsrShrinksPerSec 0.*UnderReplicatedPartitions 1/,
    );
  });

  test('count frames in MiniKafka, which has no JMX', async () => {
    await open('#/minikafka/shrink-recover-fence/refuse');
    await tab('Metrics');
    await chart(/^Partitions below the minimum ISR: 0 from frame 0; 1 from frame \d+\.$/);
    expect(textOf(await find('health-charts'))).not.toContain('PerSec');
  });
});

test('the metrics that a step names are in the tab and beside a slide’s caption, and not on the stage', async () => {
  const named =
    /IsrShrinksPerSec ?0 → 1.*UnderReplicatedPartitions ?0 → 1.*UnderMinIsrPartitionCount ?0$/;
  await at('follower-leaves-the-isr/metrics', 'Metrics');
  await expectText('named-metrics', named);
  expect(textOf(await find('stage'))).not.toContain('IsrShrinksPerSec');
  await click(button('Present'));
  await find('room-sentence');
  await expectText('named-metrics', named);
});

describe('the table of metrics', () => {
  test('a dead follower: the controller removes it, and no meter counts that', async () => {
    await at('dead-follower/23', 'All metrics');
    await expectLine([CONTROLLER, 'FencedBrokerCount'], 'controller', ['0', '1', '+1', 'here']);
    await expectLine(UNDER_REPLICATED, 'brokers 1, 2', ['0', '0', '', 'start']);
    await press('ArrowRight', 2);
    await expectLine(UNDER_REPLICATED, 'broker 1', ['0', '1', '+1', 'here']);
    await expectLine(SHRINKS, 'brokers 1, 2', ['0', '0', '', 'start']);
    await expectText('metrics-tab', 'neither IsrShrinksPerSec nor IsrExpandsPerSec counts it');
  });

  test('the last change links to its frame', async () => {
    await at('dead-follower/34', 'All metrics');
    await pressOn(button(/frame 25/i, linesOf(UNDER_REPLICATED)), 'Enter');
    expect(frame()).toBe(25);
  });

  test('a slow follower: the AlterPartition response is counted', async () => {
    await at('slow-follower/38', 'All metrics');
    await expectText('metrics-tab', 'Broker 1 has proposed the ISR {1, 2}');
    await expectLine(SHRINKS, 'brokers 1, 2, 3', ['0', '0', '', 'start']);
    await press('ArrowRight', 4);
    await expectLine(SHRINKS, 'broker 1', ['0', '1', '+1', 'here']);
    await open('#/kafka/slow-follower/62');
    await expectLine([MANAGER, 'IsrExpandsPerSec'], 'broker 1', ['0', '1', '+1', 'here']);
    await expectLine(SHRINKS, 'broker 1', ['1', '1', '', '42']);
  });

  test('a step that advances the clock shows what changed and where it was decided', async () => {
    await at('slow-follower/44', 'All metrics');
    await expectText('changed', 'Changed in this step (since frame 41):');
    await expectLine(SHRINKS, 'broker 1', ['0', '1', '+1', '42']);
    await tab('Why');
    await expectText('why', /high watermark/i);
    await byRole('table', undefined, 'why');
    await pressOn(button(/^Caused by frame 42/, 'inspector'), 'Enter');
    expect(frame()).toBe(42);
    await byRole('table', undefined, 'why');
    expect(await byRole('tabpanel')).toContainElement(document.activeElement as HTMLElement);
  });

  test('a crashed leader reports nothing, and the next one counts once it has the metadata', async () => {
    await at('leader-crash/36', 'All metrics');
    await expectLine([MANAGER, 'LeaderCount'], 'broker 2', ['0', '1', '+1', 'here']);
    await expectText('metrics-tab', 'Broker 1 is down and reports no metrics.');
    await press('ArrowLeft');
    await expectText('metrics-tab', 'Broker 2 is the elected leader but is not acting as one');
  });

  test('a partition without a leader is in no gauge of a broker', async () => {
    await at('last-replica-standing/29', 'All metrics');
    await expectText('metrics-tab', 'The partition has no leader, so no broker counts it in');
    expect(now(await linesOf([CONTROLLER, 'OfflinePartitionsCount']))).toBe('1');
    await fill(byRole('combobox', undefined, 'metrics'), '1');
    expect(now(await linesOf(UNDER_REPLICATED))).toBe('0');
  });

  test('three metrics can be pinned in a run of the user, and a reload keeps them', async () => {
    const pin = (name: string) => button(`Pin ${name}`, linesOf([MANAGER, name]));
    await at('dead-follower/25', 'All metrics');
    await expectAbsent('pinned-metrics');
    await more('Branch here');
    await expectText('pinned-metrics', 'You can pin up to 3');
    for (const name of ['LeaderCount', 'IsrShrinksPerSec', 'PartitionCount', 'ProducerIdCount']) {
      await click(pin(name));
    }
    await expectText('message', 'You can pin 3 metrics. Unpin one of them first.');
    expect(await pin('ProducerIdCount')).toHaveAttribute('aria-pressed', 'false');
    await click(button('Unpin IsrShrinksPerSec'));
    await reload();
    await tab('All metrics');
    await expectText('pinned-metrics', /\(2 of 3\): ?LeaderCount ?PartitionCount$/);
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
