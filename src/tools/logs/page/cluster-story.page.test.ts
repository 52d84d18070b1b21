import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { clusterText, topicText } from '../testing/cluster-text';
import { IncidentText } from '../testing/incident-text';
import { at, described, updated } from '../testing/short-states';
import {
  all,
  button,
  byRole,
  click,
  expectText,
  field,
  fill,
  link,
  more,
  open,
  press,
  savedFile,
  textOf,
  upload,
} from '#app/testing/user';
import './testing/forget-logs';

test('a long story links the method, and unfolds where events are left out', async () => {
  const text = new IncidentText({ brokers: 3, partitions: 2 }).begin(0);
  for (let second = 100; second <= 3000; second += 100)
    text
      .fence(second, 2)
      .start(second + 20, 2)
      .rejoin([second + 23, second + 24], 2);
  await open('#/logs');
  await fill(byRole('textbox'), text.log);
  await click(button('Read'));
  await expectText('next-step', /Add describe output.*From an alert to its cause/);
  await click(button('… 10 more events'));
  const lines = all('episodes')[0]?.querySelectorAll('summary');
  expect(lines).toHaveLength(60);
  expect(document.activeElement).toBe(lines?.[25]);
});

test('an episode opens its typical partition at its lines, and a what-if opens a sample', async () => {
  await open('#/logs');
  await click(link('Example: a cluster'));
  await byRole(
    'heading',
    'At least 1 partition was below min.insync.replicas (longest period: about 56 s)',
  );
  await expectText('episodes', /fences broker 1.*Fencing broker 1.*unfenced.*preferred leader/);
  await click(all('episodes')[0]?.querySelector('a') ?? 'a link');
  await expectText('caption', 'Broker 3 replaces broker 1 as the leader.');
  await expectText('source-line', 'starts at leader epoch 1');
  await click(link(/Whole cluster/));

  await click(button('Zone a'));
  await expectText('stop-result', /Without brokers 1 and 4.*acks=all 2.*Not safe/);
  await click(button('Watch it happen'));
  await expectText('reproduction-notice', /A sample\..*of your 6 partitions.*audit-\d\) rejects/);
  await more('Present');
  await expectText('lead', 'A sample.');
  await press('Escape');
  await click(link(/Back to your logs/, 'reproduction-notice'));
  await expectText('stop-result', 'Without brokers 1 and 4');

  await click(button('Plan a rolling restart'));
  await expectText('restart-plan', /in 3 batches.*Brokers 1 and 4.*audit-0 and 1 other/);
  expect(await savedFile(button('Save report'))).toMatch(
    /^# At least 1 partition was below[^]*data:image\/svg/,
  );
});

test('zones can be assigned, survive more input, and show what a zone takes offline', async () => {
  await open('#/logs');
  await upload('log-files', 'describe.txt', clusterText({ brokers: 4, partitions: 8 }));
  await click(button('Assign zones'));
  expect(await field('Zone')).toHaveFocus();
  await fill(field('Zone'), '<b>west</b>');
  await fill(field('Broker ids'), '1-3, 9');
  await click(button('Assign'));
  await expectText(document.body, 'The input has no broker 9.');
  await fill(field('Broker ids'), '1-3');
  await click(button('Assign'));
  await expectText('single-points', /Zone “<b>west<\/b>”: \d partitions?/);

  await click(button('Add more logs'));
  await upload('log-files', 'more.txt', topicText('lonely', 1, [{ replicas: [4] }]));
  await expectText('single-points', /Broker 4: 1 partition.*lonely-0.*west/);
});

test('the chart counts the partitions that went offline', async () => {
  await open('#/logs');
  const text = new IncidentText({ brokers: 3, partitions: 6 }).begin(0);
  for (const broker of [1, 2, 3]) text.fence(60 * broker, broker);
  await upload('log-files', 'all.log', text.log + text.describe(300));
  await expectText('series-chart', 'Offline (peak: at least 6)');
});

test('incomplete output makes no broker safe', async () => {
  await open('#/logs');
  const rows = clusterText({ brokers: 3, partitions: 6 }).split('\n').slice(0, -2);
  await upload('log-files', 'describe.txt', `${rows.join('\n')}\n`);
  await click(button(/^Broker 1/));
  await expectText('stop-result', 'It is unknown whether this is safe.');
  await expectText('restart-doubts', '1 of the 6 partitions');
  expect(textOf(all('broker-tiles')[0])).not.toContain('Safe');
  await click(button('Brokers'));
  await expectText('brokers', 'In sync');
  expect(document.querySelectorAll('main .good')).toHaveLength(0);
});

test('text in the box is read together with the files that are chosen next', async () => {
  await open('#/logs');
  await fill(field(/^Paste/), topicText('pasted', 1, [{ replicas: [1, 2] }]));
  await upload('log-files', 'describe.txt', clusterText({ brokers: 4, partitions: 8 }));
  await expectText(document.body, '4 brokers · 9 partitions');
});

test('a deleted topic opens at its deletion, and is listed as deleted', async () => {
  await open('#/logs');
  const log = [
    at(1, updated(1, '1,2', 8)),
    at(10, updated(1, '1', 9)),
    at(
      20,
      `[QuorumController id=9] Replayed RemoveTopicRecord for topic t with ID ${'x'.repeat(22)}.`,
    ),
  ];
  const output = `2025-03-04 11:00:00\n${described('1,2,3', 'other')}`;
  await upload('log-files', 'input.txt', `${log.join('\n')}\n${output}`);
  await expectText('episodes', '1 partition was last seen under-replicated.');
  await click(defined([...document.querySelectorAll('.example a')][1]));
  await expectText(document.body, /The topic is deleted\.[^]*RemoveTopicRecord/);
  await click(link(/Whole cluster/));
  await click(button('Both partitions'));
  await expectText(
    'partitions',
    /t-0.*Deleted\s*none\s*none\s*none\s*1 ISR shrink, 1 topic deletion/,
  );
});
