import { expect, test } from 'vitest';
import { byRole, expectText, fill, link, open } from '../testing/user';

test('the search answers in place, and links to where each answer comes from', async () => {
  await open('#/library?q=what+is+a+partition');
  await expectText('search-results', /^partition Definition One ordered log of a topic/);
  expect(await link(/^partition$/)).toHaveAttribute('href', '#/glossary/partition');

  await fill(await byRole('searchbox'), 'how far must a follower catch up');
  const question = await link('How far does the follower have to catch up?');
  expect(question).toHaveAttribute('href', '#/questions/how-far');
  await expectText('search-results', /not true in Kafka 4: The follower must reach the leader’s/);
  await expectText('search-results', /In Kafka 4: The follower must reach the high watermark/);

  await fill(await byRole('searchbox'), 'read_committed');
  await expectText('search-results', /isrscope does not model this\./);
  expect(await link(/^Transactions/)).toHaveAttribute('href', '#/fidelity/left-out');

  await fill(await byRole('searchbox'), 'orange boxes');
  await expectText(
    'search-results',
    /^Legend.*holds the high watermark back.*An ISR change that waits/,
  );
});

test('the search answers a known message, from its name or from a line of any length', async () => {
  await open('#/library?q=shrinking_isr');
  await expectText(
    'search-results',
    /^Shrinking ISR Kafka message What it means The leader proposes/,
  );
  expect(await link(/^Shrinking ISR$/)).toHaveAttribute('href', './messages/SHRINKING_ISR/');

  const line = `[2025-03-04 10:15:02,114] WARN [Producer clientId=${'worker-'.repeat(30)}] Got error produce response with correlation id 18 on topic-partition worker-state-0, retrying (99 attempts left). Error: NOT_ENOUGH_REPLICAS`;
  await fill(await byRole('searchbox'), line);
  await expectText(
    'search-results',
    /^NOT_ENOUGH_REPLICAS Kafka message Partition worker-state-0 /,
  );
  await expectText('search-results', /Is it harmless\? No\. Every acks=all write/);
  expect(await link('See how it happens')).toHaveAttribute(
    'href',
    '#/kafka/acks-and-min-isr/rejected',
  );

  await fill(await byRole('searchbox'), 'OfflinePartitionsCount');
  await expectText('search-results', /Find the cause From an alert to its cause/);
});
