import { readFileSync } from 'node:fs';
import { screen } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { at, described, leads, updated } from '../testing/short-states';
import {
  all,
  button,
  byRole,
  cancelDialog,
  click,
  drawn,
  emptyProfile,
  expectAbsent,
  expectAlert,
  expectText,
  fill,
  find,
  link,
  load,
  open,
  press,
  savedFile,
  textOf,
  upload,
  valueOf,
} from '#app/testing/user';
import './testing/forget-logs';

const describeRow = (leader: number, isr: string, topic = 't', partition = 0) =>
  `Topic: ${topic} Partition: ${partition} Leader: ${leader} Replicas: 1,2,3 Isr: ${isr}`;
const partitions = () => [...(all('partitions')[0]?.querySelectorAll('a') ?? [])].map(textOf);

async function read(text: string): Promise<void> {
  await fill(byRole('textbox'), text);
  await click(button('Read'));
}

test('an incident is shared without its lines, and a cut link is explained', async () => {
  await open('#/logs');
  await read(readFileSync('src/tools/logs/samples/pasted/log-csv-newest-first.txt', 'utf8'));
  await find('findings');
  await click(button('Share'));
  await click(byRole('checkbox', /^Replace topic and zone names/));
  await fill(byRole('textbox', /emails/), 'hidden');
  await click(button('Copy link'));
  const address = await valueOf(byRole('textbox', 'Link'));

  await emptyProfile();
  await load(address);
  await expect.poll(() => byRole('heading', /^hidden-3/)).toHaveFocus();
  await press('End');
  await expectText('caption', 'Broker 7 rejoins the ISR.');
  await expectAbsent('source-line');
  await load(address.slice(0, -30));
  await expectAlert('incomplete');
});

test('a fresh output that is added to a log decides the advice', async () => {
  await open('#/logs');
  await read('Got error produce response on t-0, retrying. Error: NOT_ENOUGH_REPLICAS');
  await expectText('answer', /NOT_ENOUGH_REPLICAS[^]*The leader rejected an acks=all write/);
  await read(
    '[2025-03-04 10:15:02,123] INFO [Partition t-0 broker=1] ISR updated to 1,2,3  and version updated to 14',
  );
  await click(button(/^Add more logs/));
  await read(describeRow(1, '1'));
  await expectText('restart-advice', /Broker 1: Unknown.*would go offline/);
  await expectText('findings', 'Either may be newer');
});

test('an error is answered beside a single partition too', async () => {
  await open('#/logs');
  await read(`Error on topic-partition jobs-0: NOT_ENOUGH_REPLICAS\n${described('1,2,3')}`);
  await expectText('answer', 'The output does not describe jobs-0.');
});

test('a doubt quotes its line as text, and sets the command as code', async () => {
  await open('#/logs');
  await read(`${describeRow(1, '1')}\n$ ./roll <b>`);
  await expectText('restart-doubts', '$ ./roll <b>');
  expect(document.querySelector('.doubts code')?.textContent).toBe(
    'kafka-topics.sh --bootstrap-server HOST:9092 --describe',
  );
});

test('a log alone says what the restart advice needs', async () => {
  await open('#/logs');
  await read(
    '[2025-03-04 10:15:00,000] INFO [Partition t-0 broker=1] ISR updated to 1,2  and version updated to 4 (kafka.cluster.Partition)',
  );
  await expectText(document.body, 'To see which broker can be restarted, run this');
});

test('text that is no log stays in the box, as text, and the commands are shown', async () => {
  const text = '<img src=x onerror=alert(1)> hello';
  await open('#/logs');
  await read(text);
  await expectAlert('Not recognized: 1');
  expect(await byRole('textbox')).toHaveValue(text);
  await expectText(document.body, 'kcat -L -b');
  await read(`${text} ${describeRow(1, '1')}`);
  await expectText('source-line', text);
});

test('the example lists its events, and its file opens again', async () => {
  await open('#/logs');
  await click(link('Example: one partition'));
  await click(button(/^All \d+ events/));
  await click(button(/loses its leader/));
  await screen.findByRole('img', { name: /Broker 1, Fenced/ });
  await click(button('Share'));
  const saved = await savedFile(button('Download file'));
  await cancelDialog();
  await click(link('Read your own logs'));
  await upload('log-files', 'incident.json', saved);
  await expectText(document.body, 'A shared incident');
  await expectText('findings', 'no leader for about 4.1 s');
});

test('many partitions are listed a page at a time, the worst first, and can be searched', async () => {
  const rows = Array.from({ length: 300 }, (_, index) =>
    describeRow(1, index === 134 ? '1' : '1,2,3', `t${Math.floor(index / 100)}`, index % 100),
  );
  await open('#/logs');
  await upload('log-files', 'all.txt', rows.join('\n'));
  await click(button('All 300 partitions'));
  await expect.poll(partitions).toHaveLength(50);
  expect(partitions()[0]).toBe('t1-34');
  await click(button(/^Show more/));
  expect(partitions()).toHaveLength(100);
  await fill(byRole('searchbox'), 't2-99');
  await expect.poll(partitions).toEqual(['t2-99']);
  await open((await link('t2-99')).getAttribute('href') ?? '');
  await byRole('heading', /t2-99/);
});

test('without a history, the change is named and the part before it opens', async () => {
  const states = [
    [1, '1,2,3'],
    [1, '1,2'],
    [3, '1,2'],
  ] as const;
  await open('#/logs');
  await read(states.map(([leader, isr]) => describeRow(leader, isr, 'secret')).join('\n'));
  await click(button('Reproduce in the sandbox'));
  await expectText(byRole('alert', undefined, 'reproduce'), 'state 3 of 3');
  await click(button('Reproduce the 2 states before it'));
  await expectText('reproduction-notice', 'the first 2 of the 3 states');
  expect(textOf(document.body)).not.toContain('secret');
  await click(link(/Back to your logs/, 'reproduction-notice'));
  await screen.findByRole('heading', { name: /^secret-0/ });
});

test('a deleted topic and its successor are drawn and reproduced apart', async () => {
  const lines = [
    at(1, updated(1, '1,2', 8)),
    at(10, updated(1, '1', 9)),
    at(20, '[Topic Deletion Manager 1], Deletion of topic t successfully completed'),
    at(30, leads(1, 0, 0, '1,2,3')),
  ];
  await open('#/logs');
  await read(`${lines.join('\n')}\n2025-03-04 11:00:00\n${described('1,2,3')}`);
  await find('findings');
  await press('End');
  await expectText('stage', 'min.insync.replicas = 2');
  await press('ArrowLeft');
  await expectText('caption', 'The topic is deleted.');
  await expectText('stage', 'No replica');
  await expect.poll(() => drawn().map(textOf).join()).not.toContain('unknown');
  await press('ArrowLeft');
  await expectText('stage', 'min.insync.replicas unknown');

  await click(button('Reproduce in the sandbox'));
  await expectText('reproduction-notice', 'passes through both states');
  await expectText('reproduction-notice', 'covers only the topic that was on the stage');
  await expectText('reproduction-notice', /assumed: .*min\.insync\.replicas=1/);
});

test('asks which of two outputs is the newest, and follows the answer', async () => {
  await open('#/logs');
  await read(described('1,2,3') + described('1'));
  await expectText('restart-advice', /Broker 1: Unknown.*would go offline/);
  await expectText('restart-doubts', 'One view may be stale');
  await expectText('restart-doubts', 'Start over');
  await click(button(/^Pasted text, line 1 \(t-0 has .*ISR\s\{1,\s2,\s3\}\)$/));
  await expectText('restart-advice', 'Brokers 1, 2 and 3: Yes.');
  await click(button('Change answer'));
  await expectText('restart-advice', /Broker 1: Unknown.*would go offline/);
});

test('shows the lines that it did not recognize, as text, and the events of brokers alone', async () => {
  const sample = (name: string) =>
    readFileSync(`src/tools/logs/samples/misleading/${name}.txt`, 'utf8');
  await open('#/logs');
  await read(`<b>hello</b>\n${sample('no-partition-number')}`);
  await expectAlert('names no partition number');
  await click(button('Unrecognized lines'));
  await expectText(byRole('group', 'Unrecognized lines'), '<b>hello</b>');
  await read(sample('disk-failure'));
  await expectText('episodes', 'A log directory fails on broker 2');
});
