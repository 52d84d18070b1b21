import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

test('a goal gives a hint, is shown control by control, replays its step and is kept @rest', async ({
  simulator,
  page,
}) => {
  const goals = page.getByTestId('goals');
  const chip = (name: string | RegExp) => goals.getByRole('button', { name, exact: true });
  const callout = page.getByTestId('callout');
  await simulator.open('#/sandbox');
  await expect(chip('Goal met: Commit a record')).toBeVisible();
  await expect(goals.locator('.chip:not(.met)')).toHaveText(['? Stall the watermark']);

  await chip(/^All goals/).click();
  await page.getByRole('menuitem', { name: 'Fence a request' }).click();
  await expect(page.getByTestId('goal-hint')).toContainText('old leader epoch');
  expect(await violationsInBothThemes(page)).toEqual([]);
  await chip('Show me').click();
  await expect(callout).toHaveText('Disconnect broker 1 from the controller');
  await expect(callout).toHaveText('Reconnect broker 1 to the controller');
  await expect(chip('Goal met: Fence a request')).toBeVisible();
  await expect(simulator.captionText).toContainText('FENCED_LEADER_EPOCH');
  await expect(goals.locator('.chip:not(.met)')).toHaveText(['? Stall the watermark']);

  await page.getByRole('button', { name: 'Pause broker 3' }).click();
  await expect(page.getByRole('button', { name: 'Resume broker 3' })).toBeVisible();
  await expect(page.getByTestId('branch-notice')).toHaveCount(0);
  await chip(/^All goals/).click();
  await page.getByRole('menuitem', { name: 'Elect a leader' }).click();
  await expect(simulator.captionText).toContainText('Broker 2 is elected');

  await page.reload();
  await expect(chip(/^All goals, [4-9] of 9 met/)).toBeVisible();
});

test('each tip appears once, at a stop @rest', async ({ simulator, page }) => {
  const callout = page.getByTestId('callout');
  const stepBack = () => page.getByRole('button', { name: 'Back' }).click();
  await simulator.open('#/sandbox');
  await page.getByRole('button', { name: 'Pause broker 3' }).click();
  await expect(callout).toContainText('hold or drop');
  await page.getByRole('button', { name: 'Close the hint' }).click();
  await expect(callout).toHaveCount(0);
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(callout).toContainText('Drag this bar');
  await stepBack();
  expect(await page.evaluate(() => localStorage.getItem('isrscope.seenTips'))).toBe(
    'message fault',
  );
});
