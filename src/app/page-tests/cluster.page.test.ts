import { expect, test } from 'vitest';
import {
  button,
  click,
  frame,
  link,
  open,
  press,
  reload,
  sentence,
  sharedLink,
} from '../testing/user';

const LESSON = '#/kafka/topic-across-brokers';

test('a partition opens at the same moment, and the URL, a reload and a link keep it', async () => {
  await open(LESSON);
  await press('End');
  const last = frame();
  await click(button(/^Partition orders-2/));
  await expect.poll(() => location.hash).toBe(`${LESSON}/${last}?partition=orders-2`);
  await reload();
  expect(await sharedLink()).toMatch(/\?partition=orders-2$/);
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

test('the home page leads to a cluster in one click', async () => {
  await open('#/');
  await click(link(/^Try a whole cluster/));
  await button(/^Partition orders-5/);
  expect(location.hash).toBe('#/sandbox/cluster');
});
