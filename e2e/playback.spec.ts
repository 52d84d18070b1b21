import { expectAtRest, watchScheduling, work } from './scheduling';
import { expect, test } from './simulator-page';

test('a step that plays shows only its name, and a paused page does no work', async ({
  simulator,
  page,
}) => {
  await watchScheduling(page);
  await simulator.enableAnimation();
  await simulator.open('#/kafka/follower-leaves-the-isr/lagging');
  await expectAtRest(page);

  await simulator.stepButton('Next').click();
  await expect(simulator.captionText).toHaveText('The leader proposes');
  await simulator.stepButton('Next').click();
  await expect(page.getByTestId('spoken')).toContainText('AlterPartition');
  await expect(page.getByTestId('spoken')).toHaveAttribute('aria-live', 'polite');

  await page.keyboard.press('Space');
  await expect(page.getByTestId('pace')).toHaveText(/slow motion|fast-forward/);
  expect(await work(page)).toBeGreaterThan(0);
  await simulator.press('Space');
  await expectAtRest(page);
});
