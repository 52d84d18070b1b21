import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const INSPECTOR = { within: '[data-testid="inspector"]' };

test('axe finds nothing in Why and Metrics, and no part is wider than the column', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/follower-leaves-the-isr/metrics');
  for (const parts of [
    ['Events', 'Upcoming', 'Invariants'],
    ['All metrics', 'Client view'],
  ]) {
    for (const part of parts) await simulator.tab(part);
    expect(await violationsInBothThemes(page, INSPECTOR), parts.join()).toEqual([]);
    const overflow = await page
      .getByRole('tabpanel')
      .evaluate((panel) => panel.scrollWidth - panel.clientWidth);
    expect(overflow, parts.join()).toBe(0);
  }
});

test('the keyboard unfolds a part, which stays open behind another tab', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/follower-leaves-the-isr/metrics');
  await simulator.tab('Why');
  await expect(page.getByTestId('events')).toHaveCount(0);
  await page.getByTestId('events-fold').locator('summary').press('Enter');
  await expect(page.getByTestId('events')).toBeVisible();
  await simulator.tab('Metrics');
  await simulator.tab('Why');
  await expect(page.getByTestId('events')).toBeVisible();
});
