// These tests do not use the `simulator` fixture, because a failed request logs a console error.
import { expect, test } from './simulator-page';

const LESSON = '#/kafka/slow-follower';
const MISSING = { status: 404 };
const CUT_OFF = { contentType: 'text/javascript', body: 'function (' };

for (const [what, file, response, url, name] of [
  ['a damaged entry script', 'index', CUT_OFF, `?lang=zh${LESSON}`, '重新加载'],
  ['a missing embed', 'start', MISSING, `?embed=1${LESSON}`, 'Reload'],
  ['a missing chunk', 'ContentPage', MISSING, '#/glossary', 'Reload'],
  ['a missing scenario in an embed', 'kafka-*-scenarios', MISSING, `?embed=1${LESSON}`, 'Reload'],
  ['a missing worker in an embed', 'simulator.worker', MISSING, `?embed=1${LESSON}`, 'Reload'],
  ['a missing worker of the check', 'check.worker', MISSING, '#/check?replicas=1', 'Reload'],
  ['a missing worker of the log reader', 'read.worker', MISSING, '#/logs/example', 'Reload'],
] as const) {
  test(`the page offers a reload after ${what}`, async ({ page }) => {
    const pattern = `**/assets/${file}-*.js`;
    await page.route(pattern, (route) => route.fulfill(response));
    await page.goto(`./${url}`);
    const button = page.getByRole('alert').getByRole('button', { name });
    await expect(button).toBeVisible();
    await expect(page.getByText('The URL does not name')).toBeHidden();
    await page.unroute(pattern);
    await Promise.all([page.waitForEvent('load'), button.click()]);
    await page.locator('[data-idle="true"]').waitFor();
    await expect(button).toBeHidden();
  });
}

test('the log reader offers a reload if it cannot load the search for a history', async ({
  page,
}) => {
  await page.route('**/assets/reproduce.worker-*.js', (route) => route.fulfill(MISSING));
  await page.goto('./#/logs/example');
  await page.getByRole('button', { name: 'Reproduce in the sandbox' }).click();
  await expect(page.getByRole('alert').getByRole('button', { name: 'Reload' })).toBeVisible();
});
