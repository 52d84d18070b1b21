import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  dialog,
  field,
  fill,
  find,
  link,
  open,
  textOf,
} from '#app/testing/user';

const crash = () => document.querySelector('[data-row="one-crash"]');
const inRow = () => crash() ?? 'the row of one crash';

test('pasted settings say where they come from, and a fix is compared and applied', async () => {
  await open('#/check?replicas=1');
  await click(button('Paste your configuration…'));
  await fill(
    byRole('textbox', undefined, dialog()),
    'Kafka version: 3.9.0\ndefault.replication.factor=2\nmin.insync.replicas=2\nacks=1\ncontroller.quorum.voters=1@a:9093',
  );
  await find('settings-read');
  await click(button('Check these settings', dialog()));
  await expect.poll(() => location.hash).toMatch(/replicas=2&.*min-isr=2&acks=1/);
  expect(await field('Producer acks')).toHaveAccessibleDescription('From your text');
  expect(await field('Unclean election')).toHaveAccessibleDescription('Kafka’s default');

  await expect.poll(() => textOf(crash())).toMatch(/Can be lost.*acks=all/);
  await click(link(/^Compare/, inRow()));
  await expect.poll(() => textOf(document.querySelector('h1'))).toMatch(/acks=1.*acks=all/);
  await click(link(/Back to Check a configuration/));
  expect(await field('Producer acks')).toHaveValue('1');

  await expect.poll(() => textOf(crash())).toContain('Apply');
  await click(button(/^Apply/, inRow()));
  await expect.poll(() => textOf(crash())).toContain('No loss was found');
  expect(await field('Idempotence')).toHaveValue('true');
  expect(await field('Producer acks')).toHaveAccessibleDescription('Your choice');
});

test('a link keeps ephemeral storage through a change of settings', async () => {
  await open('#/check?replicas=1&acks=0&storage=ephemeral');
  await expect.poll(() => textOf(crash())).toContain('That also requires persistent storage.');
  await click(button(/^Apply/, inRow()));
  await expect.poll(() => location.hash).not.toContain('acks=0');
  expect(location.hash).toContain('storage=ephemeral');
});
