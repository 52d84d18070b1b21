import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

test('a goal gives a hint, is shown control by control, replays its step and is kept', async ({
  simulator,
  page,
}) => {
  const goals = page.getByTestId('goals');
  const button = (name: string | RegExp) => goals.getByRole('button', { name, exact: true });
  const pick = async (name: string) => {
    await button(/^Goal \d of 8/).click();
    await page.getByRole('menuitem', { name }).click();
  };
  const callout = page.getByTestId('callout');
  await simulator.open('#/sandbox');
  await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s*[2-9]/);
  await expect(goals).toContainText('Goal 1 of 8');
  await page.getByRole('button', { name: 'Pause broker 3' }).click();
  await expect(goals).toContainText('Goal met: Stall the watermark');
  await expect(goals).toContainText('Goal 2 of 8');

  await pick('Fence a request');
  await button('Hint').click();
  await expect(page.getByTestId('goal-hint')).toContainText('old leader epoch');
  expect(await violationsInBothThemes(page)).toEqual([]);
  await button('Show me').click();
  await expect(callout).toHaveText('Disconnect broker 1 from the controller');
  await expect(callout).toHaveText('Reconnect broker 1 to the controller');
  await expect(goals).toContainText('Goal met: Fence a request');
  await expect(simulator.captionText).toContainText('FENCED_LEADER_EPOCH');

  await page.getByRole('button', { name: 'Pause broker 3' }).click();
  await expect(page.getByRole('button', { name: 'Resume broker 3' })).toBeVisible();
  await expect(page.getByLabel(/^Branches/)).toHaveCount(0);
  await pick('Elect a leader');
  await expect(simulator.captionText).toContainText('Broker 2 is elected');

  await page.reload();
  await expect(button(/^Goal \d of 8/)).toHaveAttribute('title', /[3-8] of 8 met/);
});

test('each tip appears once, at a stop', async ({ simulator, page }) => {
  const callout = page.getByTestId('callout');
  const stepBack = () => simulator.stepButton('Back').click();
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
