import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const row = (page: Page, id: string) => page.locator(`[data-row="${id}"]`);
const status = (page: Page) => page.getByTestId('check-status');

async function finished(page: Page): Promise<void> {
  await expect(status(page)).toHaveAttribute('data-status', 'finished');
}

test('settings are checked, compared with their fix, and explained in either language', async ({
  simulator,
  page,
}) => {
  await test.step('pasted settings are checked, a loss opens as a run, and its fix applies', async () => {
    await simulator.open('#/check?replicas=1');
    await page.getByRole('button', { name: 'Paste your configuration…' }).click();
    await page
      .getByRole('textbox')
      .fill(
        'Kafka version: 3.9.0\ndefault.replication.factor=2\nmin.insync.replicas=2\nssl.key.password=hunter2\nacks=1\ncontroller.quorum.voters=1@a:9093,2@b:9093',
      );
    await page.getByRole('button', { name: 'Check these settings' }).click();
    await expect(page).toHaveURL(/replicas=2&.*min-isr=2&acks=1/);
    await expect(page.getByLabel('Producer acks')).toHaveAccessibleDescription('From your text');
    await expect(page.getByLabel('Unclean election')).toHaveAccessibleDescription(
      'Kafka’s default',
    );
    expect(page.url() + (await page.content())).not.toContain('hunter2');

    const crash = row(page, 'one-crash');
    await finished(page);
    await expect(crash).toContainText('Can be lost');
    await crash.getByRole('link', { name: 'Watch the loss' }).click();
    await expect(simulator.captionText).toContainText('shortest run found');
    await simulator.press('End');
    await expect(simulator.captionText).toContainText(/“[ab]” was acknowledged and then lost/);
    await page.getByRole('button', { name: '1 record is lost Show the causes' }).click();
    await expect(page.getByTestId('debrief')).toContainText('had acknowledged with acks=1');

    await page.goBack();
    await expect(crash.getByRole('link', { name: 'Watch the loss' })).toBeFocused();
    expect(await status(page).getAttribute('data-status')).toBe('finished');
    await expect(crash.getByTestId('fix')).toContainText('acks=all');
    await crash.getByRole('button', { name: 'Apply' }).click();
    await expect(crash).toContainText(/No loss was found\s+[\d,]+ runs · \d records/);
    await expect(page.getByLabel('Idempotence')).toHaveValue('true');
    await expect(page.getByLabel('Producer acks')).toHaveAccessibleDescription('Your choice');
    await page.goBack();
    await expect(page.getByLabel('Producer acks')).toHaveValue('1');
  });

  await test.step('a loss is compared with its fix', async () => {
    await finished(page);
    await row(page, 'one-crash').getByRole('link', { name: 'Compare' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText(/acks=1.*acks=all/);
    await page.getByRole('link', { name: 'Back to Check a configuration' }).click();
    await expect(page.getByLabel('Producer acks')).toHaveValue('1');
    await expect(page.getByLabel('Replicas', { exact: true })).toHaveValue('2');
  });

  await test.step('the page is accessible, and fits a phone', async () => {
    await finished(page);
    await page.getByText('Bounds, and the number of runs tried').click();
    expect(await violationsInBothThemes(page)).toEqual([]);
    await page.setViewportSize({ width: 320, height: 700 });
    expect(await violations(page)).toEqual([]);
    const overflow = await page.locator('main').evaluate((it) => it.scrollWidth - it.clientWidth);
    expect(overflow).toBe(0);
    await page.getByRole('button', { name: 'Paste your configuration…' }).click();
    await page.getByRole('textbox').fill('acks=1');
    expect(await violationsInBothThemes(page, { within: 'dialog' })).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
    await page.setViewportSize({ width: 1280, height: 720 });
  });

  await test.step('a reload keeps the table and its question', async () => {
    await page.reload();
    expect(await status(page).getAttribute('data-status')).toBe('finished');
    await expect(page.getByTestId('check-question')).toBeVisible();
  });

  await test.step('the captions of a run are in the page’s language', async () => {
    await simulator.more(/Switch to Chinese/);
    await finished(page);
    await row(page, 'one-crash').getByRole('link', { name: '观看丢失过程' }).click();
    await expect(simulator.captionText).toContainText('最短运行');
  });
});

test('a link keeps ephemeral storage through a change of settings', async ({ simulator, page }) => {
  await simulator.open('#/check?replicas=1&acks=0&storage=ephemeral');
  const crash = page.locator('[data-row="one-crash"]');
  await expect(crash).toContainText('That also requires persistent storage.');
  await crash.getByRole('button', { name: 'Apply' }).click();
  await expect(crash).toHaveAttribute('data-verdict', 'ephemeral');
  expect(page.url()).toContain('storage=ephemeral');
  await page.getByRole('button', { name: 'Check with persistent storage' }).click();
  await expect(crash).toHaveAttribute('data-verdict', 'no-loss');
});
