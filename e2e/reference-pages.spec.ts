import { COURSE } from '#content/course/order';
import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

test('a search is kept in the URL, and Back returns to its results', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/library');
  await expect(page.getByTestId('course').getByRole('listitem').locator('svg.stage')).toHaveCount(
    COURSE.length,
  );
  expect(await violationsInBothThemes(page), 'Learn').toEqual([]);
  const results = page.getByTestId('search-results').getByRole('link');
  await page.getByRole('searchbox').fill('FENCED_LEADER_EPOCH');
  await simulator.expectHash('#/library?q=FENCED_LEADER_EPOCH');
  await expect(results.first()).toHaveAttribute('href', './messages/FENCED_LEADER_EPOCH/');
  // The known message has three links.
  await expect(results.nth(3)).toHaveAttribute('href', '#/glossary/fenced-leader-epoch');
  await results.nth(4).click();
  await expect(simulator.title).toContainText('Two leaders for one partition');
  await page.goBack();
  await expect(page.getByRole('searchbox')).toHaveValue('FENCED_LEADER_EPOCH');
  await expect(results.nth(4)).toBeFocused();
});

test('Why links to a rule by name, and Back returns to the frame', async ({ simulator, page }) => {
  await simulator.open('#/kafka/slow-follower/38');
  await simulator.tab('Why');
  await simulator.why.getByRole('link', { name: 'ISR shrink' }).click();
  const heading = page.getByRole('heading', { name: 'ISR shrink SH-3' });
  await expect(heading).toBeFocused();
  await expect(heading).toBeInViewport();
  await expect(heading.locator('..')).toContainText('Partition.maybeShrinkIsr');
  await page.goBack();
  await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '38');

  // A second visit must find the rule again, although the page remembers where it was left.
  await simulator.why.getByRole('link', { name: 'ISR shrink' }).click();
  await expect(heading).toBeInViewport();
});
