import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { expect, test } from './simulator-page';

test('a Try it follows the keyboard, a drag on its chart and the presenter window', async ({
  simulator,
  page,
  context,
}) => {
  await simulator.open('#/kafka/follower-leaves-the-isr/try');
  const place = await boxOf(simulator.stage);
  const panel = page.getByTestId('try-it');
  await panel.getByRole('slider').press('ArrowRight');
  await expect(page.getByTestId('spoken')).toContainText('The producer waits 5 s');
  await panel.getByRole('img').hover();
  await page.mouse.down();
  await page.mouse.move(0, 300, { steps: 2 });
  await expect(simulator.caption).toContainText('The producer waits 1 s');
  await page.mouse.up();
  expect(await boxOf(simulator.stage)).toEqual(place);
  expect(await violationsInBothThemes(page, { within: '[data-testid="try-it"]' })).toEqual([]);

  await page.keyboard.press('p');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('waits 1 s');
  const [presenter] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('o')]);
  await expect(presenter.getByTestId('room-state')).not.toContainText('not');
  await presenter.getByTestId('try-it').getByRole('slider').press('End');
  await expect(page.getByTestId('try-result')).toHaveText('10.1 s');
  await page.getByTestId('try-it').getByRole('slider').press('Home');
  await expect(presenter.getByTestId('try-it').getByTestId('try-result')).toHaveText('1 s');
});
