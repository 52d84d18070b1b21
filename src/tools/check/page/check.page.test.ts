import { expect, onTestFinished, test } from 'vitest';
import { pastedTexts } from './pasted';
import { readTables } from './saved-tables';
import {
  button,
  byRole,
  click,
  dialog,
  expectAbsent,
  expectAlert,
  expectText,
  field,
  fill,
  find,
  open,
  reload,
  textOf,
  upload,
} from '#app/testing/user';

const row = (id: string) => () => textOf(document.querySelector(`[data-row="${id}"]`));

async function paste(text: string): Promise<void> {
  await open('#/check?replicas=1');
  await click(button('Paste your configuration…'));
  const picker = (await dialog()).querySelector('input[type=file]') ?? 'a file picker';
  await upload(picker, 'settings.txt', text);
  await find('settings-read');
  await click(button('Check these settings', dialog()));
}

test('a cancelled search never looks safe, and resumes', async () => {
  // A quick row may finish before the click, so any row counts.
  const rows = () => [...document.querySelectorAll('[data-row]')].map(textOf).join();
  await open('#/check?replicas=5');
  await click(button('Cancel'));
  await expect.poll(rows).toContain('Not known: the search was cancelled');
  await expectText('check-status', 'Nothing is known about the others.');
  await click(button('Resume'));
  expect(await find('check-status')).toHaveAttribute('data-status', 'searching');
  expect(rows()).not.toContain('cancelled');
});

test('a bad URL value and a bad file are explained', async () => {
  await open('#/check?replicas=1&acks=2');
  await expectAlert('The URL sets acks to “2”');
  await click(button('Paste your configuration…'));
  const picker = (await dialog()).querySelector('input[type=file]') ?? 'a file picker';
  await upload(picker, 'bad.properties', '\nacks=two');
  await expectText(
    byRole('alert', undefined, dialog()),
    'acks on line 2 of bad.properties must be',
  );
  expect(await button('Check these settings', dialog())).toBeDisabled();
  await click(button('Remove bad.properties', dialog()));
  await upload(picker, 'windows.properties', Buffer.from('\ufeffacks=0\r\n', 'utf16le'));
  await expectText('settings-read', 'acks=0');
});

test('an uncertain value is asked about, and keeps its rows from being green, also for whoever opens its URL', async () => {
  await paste(
    'Kafka version: 3.9.0\nzookeeper.connect=zk\ndefault.replication.factor=2\nmin.insync.replicas=2\nssl.key.password=hunter2\nmin.insync.replicas=1\nmin.insync.replicas=2',
  );
  const depends = 'No loss was found if acks=all; can be lost with acks=1.';
  await expect.poll(row('one-crash')).toContain(depends);
  expect(await field('Kafka version')).toHaveValue('3.9');
  await expectText('skipped-keys', 'ssl.key.password');
  expect(document.body.innerHTML).not.toContain('hunter2');

  pastedTexts.clear();
  sessionStorage.clear();
  await reload();
  await expectText('check-warnings', 'the last value counts');
  await expect.poll(row('one-crash')).toContain(depends);
  await expectText('check-question', 'Which acks does your producer use?');
  await click(button('acks=all', 'check-question'));
  await expect.poll(row('one-crash')).toContain('✓ No loss was found');
  // Idempotence stays uncertain, and changes no verdict.
  await expect.poll(() => document.querySelector('[data-status="finished"]')).not.toBeNull();
  expect(await field('Idempotence')).toHaveAccessibleDescription('Uncertain');
  await expectAbsent('check-question');
});

test('the least safe topic is checked and named, and another can be chosen', async () => {
  const topic = (name: string, replicas: number) =>
    `Topic: ${name}\tPartitionCount: 1\tReplicationFactor: ${replicas}\tConfigs: \n`;
  await paste(topic('orders', 2) + topic('clicks', 1));
  await expectText(field('Topic'), 'clicks (the least safe of 2)');
  await fill(field('Minimum in-sync replicas'), 'min.insync.replicas=2');
  await expect.poll(() => location.hash).toContain('min-isr=2');
  await fill(field('Topic'), 'orders');
  await expect.poll(() => location.hash).toMatch(/replicas=2.*min-isr=1/);
});

test('settings that accept no write say so, and their table is kept for this build only', async () => {
  const build = Object.assign(document.createElement('meta'), {
    name: 'isrscope-version',
    content: 'one',
  });
  document.head.append(build);
  onTestFinished(() => {
    build.remove();
  });
  await open('#/check?replicas=1&min-isr=2&kafka=3.2');
  await expectAlert('No write can succeed');
  await expectText('check-status', 'says nothing about safety');
  expect(textOf(document.querySelector('table'))).not.toContain('No loss was found');
  expect(readTables().size).toBe(1);
  build.content = 'another';
  expect(readTables().size).toBe(0);
});

test('checking with persistent storage keeps what else was read', async () => {
  await paste('persistence.enabled=false\nlog.dirs=/data\nacks=1');
  await expectText(byRole('main'), 'is not persistent');
  await click(button('Check with persistent storage'));
  await expect.poll(() => textOf(document.body)).not.toContain('is not persistent');
  expect(document.body.textContent).toContain('log.dirs');
});

test('a suggested minimum comes with one warning about the ELR, where there is an ELR', async () => {
  await open('#/check?replicas=2&min-isr=1');
  await expectText('elr-warning', 'only while every partition has a leader');
  await open('#/check?replicas=2&min-isr=1&elr=false');
  await expect.poll(row('alone-then-disk')).toContain('min.insync.replicas=2');
  await expectAbsent('elr-warning');
});
