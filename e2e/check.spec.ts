import { TEST_MS } from '#testing/time-limits';
import { violations, violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

test('a loss that the check finds opens as a run, and Back returns to an accessible table', async ({
  simulator,
  page,
}) => {
  const status = page.getByTestId('check-status');
  const watch = page
    .locator('[data-row="one-crash"]')
    .getByRole('link', { name: 'Watch the loss' });
  await simulator.open('#/check?replicas=2&min-isr=2&acks=1');
  await expect(status).toHaveAttribute('data-status', 'finished', { timeout: TEST_MS });
  await watch.click();
  await expect(simulator.captionText).toContainText('shortest run found');
  await simulator.press('End');
  await expect(simulator.captionText).toContainText(/“[ab]” was acknowledged and then lost/);

  await page.goBack();
  await expect(watch).toBeFocused();
  expect(await status.getAttribute('data-status')).toBe('finished');
  await page.getByText('Bounds, and the number of runs tried').click();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.setViewportSize({ width: 320, height: 700 });
  await expect
    .poll(() => page.locator('main').evaluate((it) => it.scrollWidth - it.clientWidth))
    .toBe(0);
  await page.getByRole('button', { name: 'Paste your configuration…' }).click();
  await page.getByRole('textbox').fill('acks=1');
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
});
