import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { refuseFullScreen } from './refuse-full-screen';
import { expect, test } from './simulator-page';

test('two runs play to their first difference, are presented, and stack on a phone', async ({
  simulator,
  page,
}) => {
  const caption = page.getByTestId('difference');
  const sides = page.getByTestId('compared');
  await refuseFullScreen(page);
  await simulator.open('#/kips/lost-record/34');
  await simulator.enableAnimation();
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(caption).toContainText('First difference');
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '35');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(sides.last().locator('svg.stage')).toBeInViewport({ ratio: 0.9 });
  expect(await violationsInBothThemes(page)).toEqual([]);

  const present = page.getByRole('button', { name: 'Present' });
  await present.click();
  await expect(page.getByTestId('compared-presentation')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText('“m1” was acknowledged and then lost in Kafka 0.10');
  await page.keyboard.press('Escape');
  await expect(present).toBeFocused();

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(caption).toBeInViewport();
  await expect
    .poll(async () => (await boxOf(sides.last())).top - (await boxOf(sides.first())).bottom)
    .toBeGreaterThan(0);
});
