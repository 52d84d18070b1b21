// These tests do not use the `simulator` fixture, because a failed request logs a console error.
import { expect, test } from './simulator-page';

const LESSON = '#/kafka/slow-follower';

test('a lesson plays before the fonts and what investigates have loaded', async ({ page }) => {
  const held: string[] = [];
  await page.route(/\.woff2$|\/(InspectorPanel|DialogHost|investigate)-/, (route) => {
    held.push(route.request().url());
  });
  await page.goto(`./${LESSON}`, { waitUntil: 'commit' });
  await expect(page.getByTestId('stage').getByRole('button').first()).toBeVisible();
  await expect(page.getByRole('slider', { name: 'Timeline' })).toBeVisible();
  await expect(page.getByTestId('caption-text')).toBeVisible();
  // The page's and the worker's are both fetched without a click.
  await expect.poll(() => held.filter((url) => /investigate-.*js$/.test(url)).length).toBe(2);
  const slider = page.getByRole('slider', { name: 'Timeline' });
  await slider.press('End');
  await expect(slider).toHaveAttribute(
    'aria-valuenow',
    (await slider.getAttribute('aria-valuemax')) ?? '',
  );
});

test('a command does not wait for the code of its preview', async ({ page }) => {
  await page.route('**/investigate-*.js', async (route) => {
    const response = await route.fetch();
    if (!(await response.text()).includes('previewResponse')) await route.fulfill({ response });
  });
  await page.goto('./#/sandbox');
  const broker = page.getByRole('button', { name: /^Broker 1,/ });
  await broker.press('Enter');
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  await expect(broker).toHaveAccessibleName(/crashed/i);
});

test('Why shows no other answer while it waits for its code', async ({ page }) => {
  await page.route('**/investigate-*.js', () => undefined);
  await page.goto('./#/kafka/follower-leaves-the-isr/14');
  await page.getByRole('slider').press('w');
  const answer = page.getByTestId('why').getByRole('heading', { level: 2 });
  await expect(answer).toBeVisible();
  await page.evaluate(() => (location.hash = '#/kafka/follower-leaves-the-isr/24'));
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '24');
  await expect(answer).toBeHidden();
});

for (const [chunk, url, key] of [
  ['Presenter', `?presenter${LESSON}`],
  ['SpaceTimeDiagram', `${LESSON}?view=space-time`],
  ['InspectorPanel', LESSON, 'w'],
  ['investigate', '#/sandbox'],
] as const) {
  test(`the page says so when the ${chunk} chunk cannot be loaded`, async ({ page }) => {
    await page.route(`**/assets/${chunk}-*.js`, (route) => route.abort());
    await page.goto(`./${url}`);
    if (key !== undefined) await page.getByRole('slider').press(key);
    await expect(page.getByText('could not be loaded')).toBeVisible();
  });
}

test('a browser that is too old is told so', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'toSorted'));
  await page.goto(`./${LESSON}`);
  await expect(page.locator('#app')).toHaveText(
    /^This browser is too old for isrscope\. Use Chrome[^…]*version\.$/,
  );
});
