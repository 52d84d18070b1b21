import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { menuItem } from './sandbox-controls';
import { expect, test } from './simulator-page';

test('an experiment ends with a debrief that leads to a comparison', async ({
  simulator,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const score = (name: RegExp) => page.getByTestId('scoreboard').getByRole('button', { name });

  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/sandbox');
  await simulator.press('5');
  await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s*[1-9]/);
  await expect(page).toHaveURL(/#\/sandbox$/);

  await button('acks=1').click();
  await expect(button('acks=1')).toHaveAttribute('aria-pressed', 'true');
  await expect(page).toHaveURL(/#\/run\//);
  await button('More for broker 1').click();
  await menuItem(simulator, 'Experiments').click();
  await page.getByRole('menuitem', { name: /^Crash at the worst moment/ }).click();
  const debrief = page.getByTestId('debrief');
  await expect(debrief).toContainText('was acknowledged and then lost.');
  await expect(debrief).toBeFocused();
  await expect(button('Play (Space)')).toBeVisible();
  await expect(
    simulator.stage.getByRole('button', { name: /^Record/, pressed: true }),
  ).toBeInViewport();
  await expect(debrief).toContainText('1 record was lost with acks=1, against 0 with acks=all.');
  expect(await violationsInBothThemes(page, { within: '[data-testid="debrief"]' })).toEqual([]);

  await test.step('a cause leads to its moment, and the count opens the debrief again', async () => {
    await expect(debrief.getByText(/took over without .* acknowledged with acks=1/)).toBeVisible();
    await debrief.getByText('Step by step').click();
    await debrief.getByRole('button', { name: /Cause Broker 1 crashes/ }).click();
    await expect(score(/^Lost 0/)).toBeVisible();
    await button('Keep playing').click();
    await expect(debrief).toBeHidden();
    await expect(page.getByTestId('pace')).toHaveText(/live$/);
    await button('Pause (Space)').click();
    await simulator.idle();
    await score(/^Lost 1 Why\?$/).click();
  });

  await button('What if acks=all?').click();
  await expect(page.getByTestId('verdict')).toContainText(
    '1 record was lost with acks=1, against 0 with acks=all.',
  );
  await expect(page.getByTestId('summary')).toHaveText([/1 of them lost/, /0 of them lost/]);
});

test('four counts share one line of the scoreboard', async ({ simulator, page }) => {
  await simulator.open('#/sandbox');
  await simulator.stayPausedAfterActions();
  const scoreboard = page.getByTestId('scoreboard');
  await expect(scoreboard).toContainText(/Acknowledged\s*[1-9]/);
  const { height } = await boxOf(scoreboard);
  for (const Process of ['2', '3']) await simulator.command('crash', { Process });
  await simulator.command('advance clock', { Milliseconds: '140000' });
  await simulator.press('End');
  await expect(scoreboard.locator('> *')).toHaveCount(4);
  expect((await boxOf(scoreboard)).height).toBeCloseTo(height, 0);
});
