import type { Locator, Page } from '@playwright/test';
import { expect, test } from './simulator-page';

// When the focused element disappears, the focus must not fall back to the body, where Tab starts again at the
// top of the page.

const SLOW = '#/kafka/slow-follower';

async function tabTo(page: Page, target: Locator, limit: number): Promise<void> {
  const focused = target.and(page.locator(':focus'));
  for (let tabs = 0; tabs < limit && (await focused.count()) === 0; tabs += 1)
    await page.keyboard.press('Tab');
  await expect(target).toBeFocused();
  await expect(target).not.toHaveCSS('outline-style', 'none');
}

test('the primary button is within five Tabs, and has a ring', async ({ simulator, page }) => {
  for (const route of ['teach', 'kafka/slow-follower']) {
    await simulator.open(`#/${route}`);
    await tabTo(page, page.locator('.primary').first(), 5);
  }
  await page.goto('./learn/leader-failover/');
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await tabTo(page, page.locator('a.primary'), 2);
});

test('the focus returns from the inspector, the menus and the forms', async ({
  simulator,
  page,
}) => {
  await simulator.stayPausedAfterActions();
  await test.step('the inspector takes the focus when asked for, and keeps it on the way back to the story', async () => {
    await simulator.open(`${SLOW}/38`);
    await simulator.press('w');
    await expect(page.getByRole('tabpanel', { name: 'Why' })).toBeFocused();
    await simulator.press('Escape');
    await expect(page.getByRole('tabpanel', { name: 'Story' })).toBeFocused();
  });

  await test.step('the ⋯ menu works by keyboard, and a dialog returns the focus to its button', async () => {
    const more = page.getByRole('button', { name: 'More actions' });
    await more.press('Enter');
    await simulator.press('ArrowDown');
    await expect(page.getByRole('button', { name: 'Export…' })).toBeFocused();
    await simulator.press('Escape');
    await expect(more).toHaveAttribute('aria-expanded', 'false');
    await expect(more).toBeFocused();
    await simulator.more('Legend');
    await expect(page.getByRole('dialog', { name: 'Legend' })).toBeVisible();
    await simulator.press('Escape');
    await expect(more).toBeFocused();
  });

  await test.step('after a menu command closes the menu, the focus returns to the broker', async () => {
    const broker = simulator.stage.getByTestId('broker-2');
    await broker.press('Enter');
    await page.getByRole('menuitem', { name: 'Crash broker 2' }).press('Enter');
    await expect(simulator.title).toContainText('Branch');
    await simulator.idle();
    await expect(page.getByTestId('menu')).toBeHidden();
    await expect(broker).toBeFocused();
  });

  await test.step('after a command form closes, the focus returns to its button', async () => {
    await simulator.press('End');
    const more = page.getByRole('button', { name: 'More for the producer' });
    await more.press('Enter');
    await page.getByRole('menuitem', { name: 'Produce with options…' }).press('Enter');
    await page.getByRole('dialog').getByRole('button', { name: 'Run', exact: true }).press('Enter');
    await expect(page.getByRole('dialog')).toBeHidden();
    await simulator.idle();
    await expect(more).toBeFocused();
  });
});
