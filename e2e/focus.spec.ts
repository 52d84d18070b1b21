import { expect, test } from './simulator-page';

// When the focused element disappears, the focus must not fall back to the body, where Tab starts again at the
// top of the page.

const SLOW = '#/kafka/slow-follower';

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
    await simulator.open(`${SLOW}/38`);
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
    const more = page.getByRole('button', { name: 'More for the producer' });
    const openForm = async (): Promise<void> => {
      await more.press('Enter');
      await page.getByRole('menuitem', { name: 'Produce with options…' }).press('Enter');
      await expect(page.getByRole('dialog').getByLabel('Records')).toBeVisible();
    };
    await openForm();
    await page.getByRole('dialog').getByRole('button', { name: 'Run', exact: true }).press('Enter');
    await expect(page.getByRole('dialog')).toBeHidden();
    await simulator.idle();
    await expect(more).toBeFocused();
    // A form that is closed without a command gives it back too.
    await openForm();
    await page.keyboard.press('Escape');
    await expect(more).toBeFocused();
  });

  await test.step('after “run until”, the focus returns to the button of its menu', async () => {
    await simulator.open(`${SLOW}/38`);
    await simulator.press('b');
    await simulator.more('Run the clock until…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Until').selectOption('highWatermark');
    await dialog.getByRole('button', { name: 'Run', exact: true }).press('Enter');
    await expect.poll(() => simulator.frame()).toBeGreaterThan(38);
    await simulator.idle();
    await expect(page.getByRole('button', { name: 'More actions' })).toBeFocused();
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

test('the focus has a ring', async ({ simulator, page }) => {
  await test.step('a mark of the stage has a ring under the pointer, with the focus and when selected', async () => {
    await simulator.open('#/kafka/slow-follower/20');
    const lane = (broker: number) =>
      simulator.stage.getByRole('button', { name: new RegExp(`^Broker ${broker}`) }).first();
    const ringOf = (broker: number) => lane(broker).locator('> rect');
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
});
