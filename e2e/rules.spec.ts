import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

test('Why links to the rule by name, and Back returns to the frame', async ({ simulator }) => {
  const { page } = simulator;
  await simulator.open('#/kafka/slow-follower/38');
  const frame = await simulator.frame();
  await simulator.tab('Why');
  const why = page.getByTestId('why');
  await expect(why).not.toContainText('SH-3');
  await why.getByRole('link', { name: 'ISR shrink' }).click();

  const heading = page.getByRole('heading', { name: 'ISR shrink SH-3' });
  await expect(heading).toBeFocused();
  await expect(heading).toBeInViewport();
  expect(new URL(page.url()).hash).toBe('#/rules/SH-3');
  await expect(heading.locator('..')).toContainText('remove all out-of-sync followers');
  await expect(heading.locator('..')).toContainText('Partition.maybeShrinkIsr');
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.goBack();
  await simulator.idle();
  expect(await simulator.frame()).toBe(frame);

  // A second visit must find the rule again, although the page remembers where it was left.
  await why.getByRole('link', { name: 'ISR shrink' }).click();
  await expect(heading).toBeFocused();
  await expect(heading).toBeInViewport();
});

test('an embed opens the rule in a new tab and stays at its frame', async ({ page, context }) => {
  await page.goto('?embed=1&parts=stage,panel#/minikafka/shrink-recover-fence/5');
  const link = page.getByTestId('why').getByRole('link', { name: 'Minimum ISR for acks=all' });
  const [tab] = await Promise.all([context.waitForEvent('page'), link.click()]);
  await expect(tab.getByRole('heading', { name: 'Minimum ISR for acks=all MK-2.5' })).toBeFocused();
  await expect(link).toBeVisible();
});
