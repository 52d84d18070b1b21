import type { Page } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { goBack } from './history';
import { expect, FULL, test } from './simulator-page';

/** Two replicas keep the search short. */
const SMALL = '#/check?replicas=2&zones=2&min-isr=2&acks=1';

const row = (page: Page, id: string) => page.locator(`[data-row="${id}"]`);
const status = (page: Page) => page.getByTestId('check-status');

async function finished(page: Page): Promise<void> {
  await expect(status(page)).toHaveAttribute('data-status', 'finished', { timeout: 120_000 });
}

test('pasted settings are checked, a loss opens as a run, and its fix applies', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/check?replicas=1');
  await page.getByRole('button', { name: 'Paste your settings…' }).click();
  await page
    .getByRole('textbox')
    .fill('default.replication.factor=2\nmin.insync.replicas=2\nssl.key.password=hunter2\nacks=1');
  await page.getByRole('button', { name: 'Check these settings' }).click();
  await expect(page).toHaveURL(/replicas=2&.*min-isr=2&acks=1/);
  await expect(page.getByLabel('Producer acks')).toHaveAccessibleDescription('From your text');
  await expect(page.getByLabel('Unclean election')).toHaveAccessibleDescription('Kafka’s default');
  expect(page.url() + (await page.content())).not.toContain('hunter2');

  const crash = row(page, 'one-crash');
  await finished(page);
  await expect(crash).toContainText('Can be lost');
  await crash.getByRole('link', { name: 'Watch the loss' }).click();
  await expect(simulator.captionText).toContainText('shortest run found');
  await simulator.press('End');
  await expect(simulator.captionText).toContainText(
    /“[ab]” was acknowledged, but it is lost.*acks=1/,
  );

  await goBack(page);
  await expect(crash.getByRole('link', { name: 'Watch the loss' })).toBeFocused();
  expect(await status(page).getAttribute('data-status')).toBe('finished');
  await expect(crash.getByTestId('fix')).toContainText('acks=all');
  await crash.getByRole('button', { name: 'Apply' }).click();
  await expect(crash).toContainText(/No loss was found\s+[\d,]+ runs · \d records/, {
    timeout: 120_000,
  });
  await expect(page.getByLabel('Idempotence')).toHaveValue('true');
  await expect(page.getByLabel('Idempotence')).toHaveAccessibleDescription('Changed');
  await goBack(page);
  await expect(page.getByLabel('Producer acks')).toHaveValue('1');
});

test('a cancelled search never looks safe, and resumes', FULL, async ({ simulator, page }) => {
  await simulator.open('#/check?replicas=5');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(row(page, 'power-loss')).toContainText('Not known: the search was cancelled');
  await expect(status(page)).toContainText('Nothing is known about the others.');
  await page.getByRole('button', { name: 'Resume' }).click();
  await expect(status(page)).toHaveAttribute('data-status', 'searching');
  await expect(row(page, 'power-loss')).not.toContainText('cancelled');
});

test('a loss is compared with its fix', FULL, async ({ simulator, page }) => {
  await simulator.open(SMALL);
  await finished(page);
  await row(page, 'one-crash').getByRole('link', { name: 'Compare' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/acks=1.*acks=all/);
  await page.getByRole('link', { name: 'Back to Check a config' }).click();
  await expect(page.getByLabel('Producer acks')).toHaveValue('1');
  await expect(page.getByLabel('Replicas', { exact: true })).toHaveValue('2');
});

test('a bad URL value and a bad file are explained', FULL, async ({ simulator, page }) => {
  await simulator.open('#/check?replicas=1&acks=2');
  await expect(page.getByRole('alert')).toContainText('The URL sets acks to “2”');
  await page.getByRole('button', { name: 'Paste your settings…' }).click();
  const dialog = page.getByRole('dialog');
  const choose = (name: string, buffer: Buffer) =>
    dialog.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer });
  await choose('bad.properties', Buffer.from('\nacks=two'));
  await expect(dialog.getByRole('alert')).toContainText('acks on line 2 of bad.properties must be');
  await expect(dialog.getByRole('button', { name: 'Check these settings' })).toBeDisabled();
  await dialog.getByRole('button', { name: 'Remove bad.properties' }).click();
  await choose('windows.properties', Buffer.from('\ufeffacks=0\r\n', 'utf16le'));
  await expect(dialog.getByTestId('settings-read')).toContainText('acks=0');
});

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow' });
  test.skip(({ browserName }) => browserName !== 'chromium', 'only Chromium can be taken offline');

  test('the check works offline', FULL, async ({ simulator, page, context }) => {
    await simulator.open();
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await context.setOffline(true);
    await simulator.open('#/check?replicas=1');
    await finished(page);
  });
});

test('the page is accessible, and fits a phone', FULL, async ({ simulator, page }) => {
  await simulator.open(SMALL);
  await finished(page);
  await page.getByText('Bounds, and the number of runs tried').click();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.setViewportSize({ width: 320, height: 700 });
  expect(await violationsInBothThemes(page)).toEqual([]);
  const overflow = await page.locator('main').evaluate((it) => it.scrollWidth - it.clientWidth);
  expect(overflow).toBe(0);
  await page.getByRole('button', { name: 'Paste your settings…' }).click();
  await page.getByRole('textbox').fill('acks=1');
  expect(await violationsInBothThemes(page, { within: 'dialog' })).toEqual([]);
});

test('the captions of a run are in the page’s language', FULL, async ({ simulator, page }) => {
  await simulator.open(SMALL);
  await simulator.more(/Switch to Chinese/);
  await finished(page);
  await row(page, 'one-crash').getByRole('link', { name: '观看丢失过程' }).click();
  await expect(simulator.captionText).toContainText('最短运行');
});
