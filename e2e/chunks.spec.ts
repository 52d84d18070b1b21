// These tests use Playwright's own `test`, because a failed request logs a console error.
import { expect, test } from '@playwright/test';

const LESSON = '#/kafka/slow-follower';

test('the first frame waits neither for fonts nor for the tools', async ({ page }) => {
  await page.route(/\.woff2$|\/tools-/, () => undefined);
  await page.goto(`./${LESSON}`, { waitUntil: 'commit' });
  await expect(page.getByTestId('stage').getByRole('button').first()).toBeVisible();
  await expect(page.getByRole('slider', { name: 'Timeline' })).toBeVisible();
  await expect(page.getByTestId('caption-text')).toBeVisible();
});

for (const [chunk, url] of [
  ['ContentPage', '#/glossary'],
  ['LibraryPage', '#/library'],
  ['Presenter', `?presenter${LESSON}`],
  ['SpaceTimeView', `${LESSON}?view=space-time`],
  ['tools', LESSON],
  ['start', `?embed=1${LESSON}`],
] as const) {
  test(`the page says so when the ${chunk} chunk cannot be loaded`, async ({ page }) => {
    await page.route(`**/assets/${chunk}-*.js`, (route) => route.abort());
    await page.goto(`./${url}`);
    await expect(page.getByText('could not be loaded')).toBeVisible();
  });
}
