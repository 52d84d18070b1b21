import { menuItem, newKafkaSandbox, openMenuOf, runUntil } from './sandbox-controls';
import { expect, test, type SimulatorPage } from './simulator-page';

test.beforeEach(({ simulator }) => simulator.stayPausedAfterActions());

/** Gives a command and goes to its last frame. */
async function give(
  simulator: SimulatorPage,
  name: string,
  fields: Readonly<Record<string, string>> = {},
): Promise<void> {
  await simulator.command(name, fields);
  await simulator.press('End');
}

test('with the keyboard alone: preview a response, and run until a time limit', async ({
  simulator,
}) => {
  const { page } = simulator;
  await newKafkaSandbox(simulator);
  await openMenuOf(simulator, 'broker-2');
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowUp');
  await expect(menuItem(simulator, 'Experiments')).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await expect(menuItem(simulator, 'Produce to this broker')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(menuItem(simulator, 'Produce “x” with acks=all')).toBeFocused();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('To broker')).toHaveValue('2');
  await expect(dialog).toContainText('NOT_LEADER_OR_FOLLOWER');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await dialog.getByLabel('Until').selectOption('leaderChange');
  await dialog.getByLabel('Time limit (ms)').fill('0');
  await expect(dialog).toContainText('0 is below the minimum of 1');
  await dialog.getByLabel('Time limit (ms)').fill('2000');
  await expect(dialog).toContainText('The clock stops at the limit of 2 s');
  await page.keyboard.press('Enter');
  await simulator.idle();
  await simulator.press('End');
  await expect(simulator.sentence).toContainText('Broker 1 is still the leader');
});

test('on a phone the sandbox’s buttons are as high as a finger and nothing is cut off', async ({
  simulator,
}) => {
  const { page } = simulator;
  await page.setViewportSize({ width: 390, height: 844 });
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await runUntil(simulator, 'settled');
  await expect(simulator.captionText).toContainText('the high watermark advances to 1');
  await expect(page.getByTestId('clock')).toBeVisible();
  await simulator.tab('Upcoming');
  const small = await page.locator('button:visible').evaluateAll((buttons) =>
    buttons
      .map((button) => ({ high: button.getBoundingClientRect().height, text: button.textContent }))
      .filter(({ high }) => high < 43.5)
      .map(({ high, text }) => `${text.trim()} ${high}`),
  );
  expect(small).toEqual([]);
  const overflow = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  expect(overflow).toBeLessThanOrEqual(0);
});

test('commands given during a replay continue the run', async ({ simulator, page }) => {
  await simulator.enableAnimation();
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce');
  await page.keyboard.press('r');
  await expect(page.getByRole('button', { name: 'Undo: advance clock' })).toBeVisible();
  await simulator.command('crash');
  await expect(page.getByRole('button', { name: 'Undo: crash' })).toBeVisible();
  await page.keyboard.press('r');
  await expect(page.getByTestId('clock')).toContainText('2.000 s');
  await expect(simulator.stage.getByTestId('broker-1')).toHaveAccessibleName(
    /crashed, .* high watermark 1/,
  );
  await expect(simulator.captionText).toContainText('Broker 1 is still the registered leader');
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await page.keyboard.press('/');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'advance clock', exact: true }).click();
  await dialog.getByLabel('Milliseconds').fill('100');
  await expect(dialog).toContainText('do not change in the next 100 ms');
});
