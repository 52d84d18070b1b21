import { readFileSync } from 'node:fs';
import { screen } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  expectText,
  fill,
  find,
  link,
  open,
  press,
  tab,
  textOf,
} from '#app/testing/user';
import './testing/forget-logs';

async function read(text: string): Promise<void> {
  await fill(byRole('textbox'), text);
  await click(button('Read'));
}

test('the example links its lesson, and is reproduced in the sandbox', async () => {
  await open('#/logs');
  await click(screen.findByText('Example: one partition'));
  await find('stage');
  await press('End');
  await expectText('caption', 'Broker 1 rejoins the ISR.');
  expect(await link(/^Lesson/)).toHaveAttribute(
    'href',
    expect.stringContaining('follower-rejoins-the-isr'),
  );
  await click(button('Reproduce in the sandbox'));
  await expectText('reproduction-notice', 'passes through all 7 states');

  await tab('Events');
  await click(button(/Broker 2 .*leader.* epoch 2/, 'events'));
  await tab('Why');
  await click(screen.findByText('In a real broker’s log'));
  await expectText(
    'broker-log-fold',
    /controller\.log on the controller.*Setting new leader for .* to 2 using ELR/,
  );
});

test('describe output says whether a broker is safe to stop', async () => {
  await open('#/logs');
  await read(
    readFileSync('src/tools/logs/samples/pasted/describe-zookeeper-no-leader.txt', 'utf8'),
  );
  await click(button(/^Broker 1001/));
  await expectText('stop-result', 'Not safe');
});

test('a later log line takes a yes back, although the line is not recognized', async () => {
  const row = (id: number) =>
    `\tTopic: t\tPartition: ${id}\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n`;
  const header =
    'Topic: t\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2';
  await open('#/logs');
  await read(`2025-03-04 10:00:00\n${header}\n${row(0)}${row(1)}`);
  await expectText('broker-tiles', 'Safe');
  await click(button(/^Add more logs/));
  await read('[2025-03-04 10:05:00,000] ERROR Out of memory (kafka.Kafka$)');
  await expect.poll(async () => textOf(await find('broker-tiles'))).not.toContain('Safe');
});
