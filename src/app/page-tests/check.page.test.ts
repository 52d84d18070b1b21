import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  dialog,
  expectText,
  find,
  open,
  textOf,
  upload,
} from '../testing/user';

const powerLoss = () => textOf(document.querySelector('[data-row="power-loss"]'));

test('a cancelled search never looks safe, and resumes', async () => {
  await open('#/check?replicas=5');
  await click(button('Cancel'));
  await expect.poll(powerLoss).toContain('Not known: the search was cancelled');
  await expectText('check-status', 'Nothing is known about the others.');
  await click(button('Resume'));
  expect(await find('check-status')).toHaveAttribute('data-status', 'searching');
  expect(powerLoss()).not.toContain('cancelled');
});

test('a bad URL value and a bad file are explained', async () => {
  await open('#/check?replicas=1&acks=2');
  await expectText(byRole('alert'), 'The URL sets acks to “2”');
  await click(button('Paste your settings…'));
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
