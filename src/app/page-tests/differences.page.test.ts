import { expect, test } from 'vitest';
import {
  all,
  button,
  byRole,
  click,
  dialog,
  expectAbsent,
  expectText,
  field,
  fill,
  link,
  more,
  open,
  press,
  textOf,
} from '../testing/user';

test('two Kafka versions open at their first difference, and step together', async () => {
  await open('#/kips');
  await click(link(/^A record that all three replicas had is lost/));
  await expectText(
    'difference',
    'Broker 3 truncates its log to offset 1 in Kafka 0.10, but keeps “m1” in Kafka 0.11.',
  );
  expect(all('sentence').map(textOf)).toEqual([
    expect.stringContaining('Broker 3 truncates its log'),
    expect.stringContaining('Broker 3 starts following broker 2'),
  ]);
  expect(all('difference-mark')).toHaveLength(2);
  await press('ArrowLeft');
  await expectText('difference', 'The runs are the same so far.');
  await expectAbsent('difference-mark');
  for (const words of ['First difference', '“m1” was acknowledged and then lost in Kafka 0.10']) {
    await click(button(/^Next difference/));
    await expectText('difference', words);
  }
  await expect.poll(() => location.hash).toBe('#/kips/lost-record/40');
  await click(button(/^Previous difference/));
  await expectText('difference', 'First difference');
});

test('a run is compared with another setting from its menu', async () => {
  await open('#/kafka/slow-follower/3');
  await more('What if…');
  const form = await byRole('form', 'Another setting');
  await fill(byRole('combobox', undefined, form), 'replica.lag.time.max.ms');
  await fill(field('New value', form), 'soon');
  await click(button('Compare', form));
  await expectText(
    byRole('alert', undefined, dialog()),
    'replica.lag.time.max.ms cannot have this value',
  );
  await fill(field('New value', form), '5000');
  await click(button('Compare', form));
  await expectText(
    'difference',
    'The ISR is {1, 2, 3} with replica.lag.time.max.ms=10000, but {1, 2} with replica.lag.time.max.ms=5000.',
  );
  expect(location.hash).toBe('#/compare/slow-follower~replicaLagTimeMaxMs=5000');
});

test('the chapter leads to both models at a failover', async () => {
  await open('#/chapter');
  await click(link(/^See both models side by side/));
  await click(link(/^A follower becomes the leader/));
  await expectText(
    'difference',
    'Broker 2 truncates its log to offset 1 in MiniKafka, but keeps “b” in Kafka.',
  );
});
