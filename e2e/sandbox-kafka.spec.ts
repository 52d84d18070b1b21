import { violationsInBothThemes } from './axe';
import { choose, menuItem, newKafkaSandbox, openMenuOf, runUntil } from './sandbox-controls';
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

const said = (simulator: SimulatorPage) => simulator.page.getByTestId('said');

test('an incident is played by hand from an empty cluster', async ({ simulator }) => {
  test.setTimeout(120_000);
  const { page } = simulator;
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await runUntil(simulator, 'The cluster settles');
  await expect(said(simulator)).toContainText('high watermark goes from 0 to 1');
  await give(simulator, 'network fault', { From: '3', To: '1', State: 'cut' });
  await give(simulator, 'produce', { Records: 'b', acks: 'all' });
  await runUntil(simulator, 'The ISR changes');
  await expect(said(simulator)).toContainText('ISR goes from {1, 2, 3} to {1, 2}');
  await expect(simulator.sentence).toContainText('The ISR has changed from {1, 2, 3} to {1, 2}.');
  // The timeline skips more than half a minute of idle time and marks the gap.
  await expect(
    page.getByRole('img', { name: /^\d+ s of idle time skipped before frame/ }).first(),
  ).toBeAttached();
  // The menu of the broker says beforehand what a crash does.
  await openMenuOf(simulator, 'broker-1');
  await expect(page.getByTestId('action-preview')).toContainText(
    'broker 1 goes from running to crashed',
  );
  await choose(simulator, 'Crash broker 1');
  await runUntil(simulator, 'The leader changes');
  await expect(said(simulator)).toContainText(
    'leader goes from 1 to 2 · leader epoch goes from 0 to 1',
  );
  await expect(said(simulator)).toContainText('ISR goes from {1, 2} to {2}');
  await openMenuOf(simulator, 'broker-3');
  await choose(simulator, 'Restore all connections');
  await give(simulator, 'start', { Process: '1' });
  await runUntil(simulator, 'The cluster settles');
  await expect(simulator.sentence).toContainText('idle except for background traffic');
  await expect(said(simulator)).toContainText('ISR goes from {2} to {1, 2, 3}');
  await expect(said(simulator)).toContainText('high watermark goes from 1 to 2');
});

test('undo and redo survive a reload, and a new command starts a branch', async ({ simulator }) => {
  const { page } = simulator;
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await give(simulator, 'crash', { Process: '3' });
  const last = await simulator.frame();
  await simulator.press('Control+z');
  await expect(page.getByText('Undone: crash.')).toBeVisible();
  expect(await simulator.frame()).toBeLessThan(last);
  await expect(simulator.stage.getByRole('button', { name: /^Broker 3, running/ })).toBeAttached();
  await page.reload();
  await simulator.idle();
  await expect(page.getByRole('button', { name: 'Redo: crash' })).toBeVisible();
  await simulator.press('Control+Shift+Z');
  expect(await simulator.frame()).toBe(last);
  await expect(simulator.stage.getByRole('button', { name: /^Broker 3, crashed/ })).toBeAttached();
  await page.getByRole('button', { name: 'Undo: crash' }).click();
  await simulator.idle();
  await give(simulator, 'pause', { Process: '2' });
  await expect(simulator.title).toContainText('Branch 1 of Sandbox');
  await expect(page.getByRole('button', { name: 'Redo', exact: true })).toHaveAttribute(
    'aria-disabled',
    'true',
  );
  // The old future is there still.
  await page.getByRole('button', { name: 'Back to the original run' }).click();
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await simulator.idle();
  await simulator.press('End');
  expect(await simulator.frame()).toBe(last);
});

test('with the keyboard alone: preview a response, and run until a time limit', async ({
  simulator,
}) => {
  const { page } = simulator;
  await newKafkaSandbox(simulator);
  await openMenuOf(simulator, 'broker-2');
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowUp');
  await expect(menuItem(simulator, 'Produce to this broker…')).toBeFocused();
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
  await expect(simulator.sentence).toContainText('Broker 1 is still the leader.');
});

test('the Upcoming tab lists upcoming events, and background traffic can be shown', async ({
  simulator,
}) => {
  const { page } = simulator;
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await simulator.tab('Upcoming');
  const next = page.getByTestId('next');
  await expect(next).toContainText('Produce from a client arrives at broker 1');
  await expect(next).toContainText('broker 2 sends a heartbeat');
  await next.getByRole('button', { name: /Produce from a client/ }).click();
  await simulator.idle();
  await simulator.press('End');
  await expect(page.getByTestId('clock')).toContainText('0.002 s');
  await give(simulator, 'advance clock', { Milliseconds: '3000' });
  const quiet = await simulator.frame();
  await next.getByRole('button', { name: 'Replay with background traffic' }).click();
  await expect(simulator.title).toContainText('with background traffic');
  await simulator.idle();
  expect(await simulator.frame()).toBeGreaterThan(quiet + 20);
  await simulator.tab('Events');
  await expect(page.getByTestId('events')).toContainText('heartbeat');
});

test('axe finds nothing in the sandbox', async ({ simulator }) => {
  test.setTimeout(120_000);
  const { page } = simulator;
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await runUntil(simulator, 'The cluster settles');
  await simulator.tab('Upcoming');
  expect(await violationsInBothThemes(page), 'next').toEqual([]);
  await page.getByRole('button', { name: 'Run until', exact: true }).click();
  expect(await violationsInBothThemes(page, { within: 'dialog' }), 'menu').toEqual([]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect(page.getByRole('dialog')).toContainText('What will happen');
  expect(await violationsInBothThemes(page, { within: 'dialog' }), 'run until').toEqual([]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
  expect(await violationsInBothThemes(page, { within: 'dialog' }), 'keys').toEqual([]);
});

test('on a phone the sandbox’s buttons are as high as a finger and nothing is cut off', async ({
  simulator,
}) => {
  const { page } = simulator;
  await page.setViewportSize({ width: 390, height: 844 });
  await newKafkaSandbox(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await runUntil(simulator, 'The cluster settles');
  await expect(said(simulator)).toContainText('high watermark goes from 0 to 1');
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
  const run = page.getByRole('button', { name: 'Run 1 s' });
  await run.click();
  await expect(said(simulator)).toContainText('high watermark goes from 0 to 1');
  await simulator.command('crash');
  await expect(said(simulator)).toContainText('goes from running to crashed');
  await run.click();
  await expect(said(simulator)).toContainText('1 s passes');
  await expect(page.getByTestId('clock')).toContainText('2.000 s');
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await page.getByRole('button', { name: 'Run until', exact: true }).click();
  await menuItem(simulator, '100 ms from now').hover();
  await expect(page.getByTestId('action-preview')).toContainText('100 ms pass');
});
