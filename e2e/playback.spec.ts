import { expectAtRest, watchScheduling, work } from './scheduling';
import { expect, test } from './simulator-page';

test('playback follows the speed menu, and a paused page does no work', async ({
  simulator,
  page,
}) => {
  await test.step('a paused page has no animation frame, timer or running animation', async () => {
    await watchScheduling(page);
    await simulator.enableAnimation();
    await simulator.open('#/kafka/slow-follower/1');
    await expectAtRest(page);

    await page.keyboard.press('Space');
    await expect.poll(() => simulator.frame()).toBeGreaterThan(2);
    expect(await work(page)).toBeGreaterThan(0);

    await simulator.press('Space');
    await expectAtRest(page);
  });

  await test.step('the speed menu follows the keys', async () => {
    await simulator.open('#/kafka/slow-follower/0');
    await simulator.press('3');
    await page.getByRole('button', { name: 'Speed and frames' }).click();
    await expect(page.getByRole('button', { name: '2×', pressed: true })).toBeVisible();
    await page.getByRole('button', { name: '0.5×' }).click();
    await page.getByRole('button', { name: 'Play (Space)' }).click();
    await expect(page.getByTestId('pace')).toHaveText(/slow motion|fast-forward/);
    await page.getByRole('button', { name: 'Pause (Space)' }).click();
    await expect(page.getByTestId('pace')).toHaveText('0.5× paused');
  });
});
