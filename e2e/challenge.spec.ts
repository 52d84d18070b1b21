import { expect, test } from './simulator-page';

test('a checklist, a verdict and its solution fit the story together', async ({
  page,
  simulator,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/kafka/deposed-leader-is-fenced/0');
  await simulator.press('End');
  const choose = (name: string) => simulator.stepButton(name).click();
  await choose('Try it');
  await choose('Next');
  await choose('Try the challenge');
  await expect(page.getByTestId('checklist')).toBeVisible();
  await page.getByTestId('broker-2').press('Enter');
  await page.getByRole('menuitem', { name: 'Crash broker 2' }).click();
  await choose('Run the clock');
  await expect(page.getByTestId('verdict')).toContainText('missed the goal');
  await simulator.caption.getByRole('button', { name: 'Show a hint' }).click();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('hint')).toContainText('Try again, and this time');
  await expect(page.getByTestId('conclusion')).toBeInViewport({ ratio: 1 });
});
