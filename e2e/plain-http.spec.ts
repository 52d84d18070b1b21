import type { Page } from '@playwright/test';
import { INSECURE_HOST } from './insecure-host';
import { branchWith, expect, SimulatorPage, test } from './simulator-page';

// The shared page forgets only what the server's usual origin has stored.
test.use({ isPageShared: false });

test('on plain HTTP, talks are stored, links are copied, and a second tab’s command becomes a branch', async ({
  page,
  context,
  baseURL,
}) => {
  const insecure = (tab: Page) =>
    new SimulatorPage(tab, baseURL?.replace('127.0.0.1', INSECURE_HOST));
  const first = insecure(page);
  await first.open('#/teach');
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await page.getByRole('button', { name: 'New talk' }).click();
  await expect(first.title).toContainText('Talk 1');
  await first.idle();
  await page.reload();
  await expect(first.title).toContainText('Talk 1');

  await first.open('#/kafka/dead-follower/0');
  await first.open('#/handout');
  await expect(page.getByTestId('handout-links').getByRole('link')).toHaveAttribute(
    'href',
    /#\/kafka\/dead-follower$/,
  );
  await expect(
    page.getByRole('note'),
    'a warning that only this computer can open the link',
  ).toHaveCount(0);

  await branchWith(first, 'a');
  expect(await page.evaluate(() => 'locks' in navigator)).toBe(false);
  const second = insecure(await context.newPage());
  await second.open(new URL(page.url()).hash);
  await second.press('End');
  await page.bringToFront();
  await first.press('End');
  await first.command('produce', { Records: 'first', acks: '1' });
  await second.page.bringToFront();
  await second.command('produce', { Records: 'second', acks: '1' });
  await expect(second.title).toContainText('Branch 2 of');
  await second.page.reload();
  await second.idle();
  await second.press('End');
  await expect(second.stage.locator('[aria-label^="Record second at"]').first()).toBeVisible();
  await expect(second.page.getByTestId('storage')).toBeHidden();

  const frame = await second.frame();
  await second.page.getByRole('button', { name: 'Share' }).click();
  await expect(second.page.locator('[role="status"][data-testid="message"]')).toContainText(
    'was copied',
  );
  await second.open('#/kafka/slow-follower');
  await second.page.keyboard.press('ControlOrMeta+v');
  await expect(second.title).toContainText('Branch 2');
  await second.idle();
  expect(await second.frame()).toBe(frame);
});
