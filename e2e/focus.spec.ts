import type { Page } from '@playwright/test';
import { expect, test } from './simulator-page';

// When the focused element disappears, the focus must not fall back to the body, where Tab starts again at the
// top of the page.

const SLOW = '#/kafka/slow-follower';
const strip = (page: Page) => page.getByTestId('sandbox-bar');

test('the focus returns from the inspector, the menus and the forms', async ({
  simulator,
  page,
}) => {
  await simulator.stayPausedAfterActions();
  await test.step('the inspector takes the focus when asked for, and returns it when closed', async () => {
    await simulator.open(`${SLOW}/38`);
    const why = simulator.caption.getByRole('button', { name: 'Why?' });
    await why.press('Enter');
    await expect(page.getByRole('tabpanel')).toBeFocused();
    await page.getByRole('button', { name: 'Close the inspector' }).press('Enter');
    await expect(why).toBeFocused();
    await simulator.press('w');
    await expect(page.getByRole('tabpanel')).toBeFocused();
    await simulator.press('Escape');
    await expect(simulator.inspector).toBeHidden();
    await expect(why).toBeFocused();
  });

  await test.step('the ⋯ menu works by keyboard, and a dialog returns the focus to its button', async () => {
    await simulator.open(`${SLOW}/38`);
    const more = page.getByRole('button', { name: 'More actions' });
    await more.press('Enter');
    await simulator.press('ArrowDown');
    await expect(page.getByRole('button', { name: 'Space-time view' })).toBeFocused();
    await simulator.press('Escape');
    await expect(more).toHaveAttribute('aria-expanded', 'false');
    await expect(more).toBeFocused();
    await simulator.more('Legend');
    await expect(page.getByRole('dialog', { name: 'Legend' })).toBeVisible();
    await simulator.press('Escape');
    await expect(more).toBeFocused();
  });

  await test.step('after a menu command closes the menu, the focus returns to the broker', async () => {
    await simulator.open(`${SLOW}/38`);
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
    const produce = strip(page).getByRole('button', { name: 'Produce…' });
    await produce.press('Enter');
    await page.getByRole('dialog').getByRole('button', { name: 'Run', exact: true }).press('Enter');
    await expect(page.getByRole('dialog')).toBeHidden();
    await simulator.idle();
    await expect(produce).toBeFocused();
    // A form that is closed without a command gives it back too.
    await produce.press('Enter');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(produce).toBeFocused();
  });

  await test.step('after “run until”, the focus stays on its button', async () => {
    await simulator.open(`${SLOW}/38`);
    await simulator.press('b');
    const until = strip(page).getByRole('button', { name: 'Run until', exact: true });
    await until.press('Enter');
    await page.getByRole('menuitem', { name: 'The high watermark moves' }).press('Enter');
    await expect.poll(() => simulator.frame()).toBeGreaterThan(38);
    await simulator.idle();
    await expect(until).toBeFocused();
  });

  await test.step('after the events of a step are expanded, the focus is in the panel', async () => {
    await simulator.open(`${SLOW}/healthy`);
    await simulator.tab('Why');
    const events = page.getByRole('button', { name: /this step’s \d+ earlier events?$/ });
    await events.press('Enter');
    await simulator.idle();
    await expect(events).toBeHidden();
    await expect(page.getByRole('tabpanel')).toBeFocused();
  });
});

test('the focus has a ring, and a long result has a button', async ({ simulator, page }) => {
  await test.step('a mark of the stage has a ring under the pointer, with the focus and when selected', async () => {
    await simulator.open('#/kafka/slow-follower/20');
    const lane = (broker: number) =>
      simulator.stage.getByRole('button', { name: new RegExp(`^Broker ${broker}`) }).first();
    const ringOf = (broker: number) => lane(broker).locator('> .ring');
    await lane(1).hover({ position: { x: 20, y: 20 } });
    await expect(ringOf(1)).toHaveCSS('stroke', /^rgb/);
    await page.mouse.move(0, 0);
    await expect(ringOf(1)).toHaveCSS('stroke', 'none');
    await page.keyboard.press('Tab');
    await lane(2).focus();
    await expect(ringOf(2)).toHaveCSS('stroke', /^rgb/);
    await lane(3).dispatchEvent('click');
    await expect(ringOf(3)).toHaveCSS('stroke', /^rgb/);
    await expect(page.getByTestId('menu')).toBeVisible();
    await simulator.press('Escape');
  });

  await test.step('a long command result can be expanded', async () => {
    await simulator.open(`${SLOW}/38`);
    await simulator.press('End');
    await page.keyboard.press('r');
    await expect(simulator.title).toContainText('Branch');
    await simulator.press('End');
    const said = page.getByTestId('said');
    const isWhole = (): Promise<boolean> =>
      said.evaluate((node) => node.scrollHeight <= node.clientHeight + 1);
    await expect(said).toContainText('Last command:');
    // Narrow enough that two lines are too few.
    await said.evaluate((node) => {
      node.style.maxWidth = '90px';
    });
    expect(await isWhole()).toBe(false);
    await page.getByRole('button', { name: 'Show all' }).click();
    await expect.poll(isWhole).toBe(true);
    await page.getByRole('button', { name: 'Show less' }).click();
    await expect.poll(isWhole).toBe(false);
  });
});
