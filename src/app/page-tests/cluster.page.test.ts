import { within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  button,
  click,
  command,
  dialog,
  expectAbsent,
  expectSentence,
  expectText,
  field,
  fill,
  frame,
  link,
  menuItem,
  open,
  press,
  reload,
  sentence,
  sharedLink,
  stayPausedAfterActions,
  tab,
} from '../testing/user';

const LESSON = '#/kafka/topic-across-brokers';

test('a partition opens at the same moment, and the URL, a reload and a link keep it', async () => {
  await open(LESSON);
  await press('End');
  const last = frame();
  await click(button(/^Partition orders-2/));
  await expect.poll(() => location.hash).toBe(`${LESSON}/${last}?partition=orders-2`);
  await reload();
  expect(await sharedLink()).toBe(
    `${location.origin}/learn/topic-across-brokers/#${last}?partition=orders-2`,
  );
  await click(button(/All partitions/));
  await expect.poll(() => location.hash).toBe(`${LESSON}/${last}`);
});

test('a link opens its partition, and Escape returns to the cluster view', async () => {
  await open(`${LESSON}/0?partition=orders-1`);
  await button(/All partitions/);
  await press('Escape');
  await button(/^Partition orders-2/);
});

test('a partition that the run does not have shows the whole cluster', async () => {
  await open(`${LESSON}/0?partition=orders-99`);
  await button(/^Partition orders-2/);
  await expect.poll(() => location.hash).toBe(`${LESSON}/0`);
});

test('the arrow keys pass all that one cause did in one step, in both directions', async () => {
  await open(`${LESSON}/0`);
  const visited = [frame()];
  while (visited.length < 12) {
    await press('ArrowRight');
    visited.push(frame());
  }
  expect(frame()).toBeGreaterThan(visited.length);
  for (const earlier of visited.toReversed().slice(1)) {
    await press('ArrowLeft');
    expect(frame(), sentence()).toBe(earlier);
  }
});

test('Learn leads to a cluster in one click', async () => {
  await open('#/library');
  await click(link(/^Try a whole cluster/));
  await button(/^Partition orders-5/);
  expect(location.hash).toBe('#/sandbox/cluster');
});

test('the Settings dialog gives the producer a key for each new partition', async () => {
  stayPausedAfterActions();
  await open('#/sandbox');
  await click(button('Change'));
  await click(menuItem(/^All settings/));
  await click(within(await dialog()).findByText('Cluster'));
  await fill(field(/^partitions/), '2');
  await click(button(/^Start a run with/));
  await button(/^Partition orders-1/);
  await command('advance clock', { Milliseconds: '3000' });
  await press('End');
  await expectText('stage', /✓ orders-0.*✓ orders-1/);
});

test('the client view asks for a partition, and describes it as part of its topic', async () => {
  await open(`${LESSON}/0`);
  await tab('Client view');
  await expectAbsent('describe');
  await fill(field('Partition'), 'orders-2');
  await expectText('describe', /^Topic: orders PartitionCount: 4 .* Partition: 2 Leader: 3 /);
});

test('the space-time view opens the first partition', async () => {
  await open(`${LESSON}/0?view=space-time`);
  await expect.poll(() => location.hash).toBe(`${LESSON}/0?view=space-time&partition=orders-0`);
});

test('an action on one partition needs it to be open, and then concerns that one', async () => {
  stayPausedAfterActions();
  await open(`${LESSON}/0`);
  await click(button(/^The controller/));
  expect((await menuItem(/^Reassign/)).getAttribute('aria-disabled')).toBe('true');
  await press('Escape');
  await click(button(/^Partition orders-2/));
  await command('produce', { Records: 'mine' });
  await click(button(/All partitions/));
  await expectSentence(/^orders-2: .*“mine”/);
});
