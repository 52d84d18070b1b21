import { violationsInBothThemes } from './axe';
import { audienceCaption, openPresenterWindow, present } from './presentation';
import { refuseFullScreen } from './refuse-full-screen';
import { expect, SimulatorPage, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test.beforeEach(({ page }) => refuseFullScreen(page));

test('the next step is played in both windows', async ({ simulator }) => {
  const { page } = simulator;
  await present(simulator, '#/kafka/slow-follower/start');
  const presenter = await openPresenterWindow(simulator);
  await presenter.idle();
  for (const shown of [simulator, presenter]) await shown.enableAnimation();
  // A record has a travelling copy only on the way to the step.
  const COPY = '[data-testid="stage"] [data-key*=" copy "]';
  await expect(page.locator(COPY)).toHaveCount(0);
  const flights = [page, presenter.page].map((shown) =>
    shown.waitForFunction((selector) => document.querySelector(selector), COPY),
  );
  await presenter.page.keyboard.press('PageDown');
  await Promise.all(flights);
});

test('a presenter window that is opened by its URL is accessible, takes the clicker, and works alone', async ({
  simulator,
  page,
}) => {
  await present(simulator, `${EXPERIMENT}/append`);
  const presenter = new SimulatorPage(await page.context().newPage());
  await presenter.page.goto('./?presenter');
  await expect(presenter.page.getByTestId('step-number')).toHaveText('Step 2 of 8');
  await presenter.idle();
  expect(await violationsInBothThemes(presenter.page)).toEqual([]);

  await test.step('a question stays open through a reload of the audience view', async () => {
    await simulator.press('PageDown');
    await expect(presenter.page.getByText('On screen now')).toBeVisible();
    await page.reload();
    await expect(page.getByTestId('room-question')).toBeVisible();
  });

  await test.step('a clicker’s blank button works while a field has the focus', async () => {
    await presenter.page.getByRole('spinbutton').click();
    await presenter.page.keyboard.press('.');
    await expect(page.getByRole('button', { name: 'Screen is blacked out' })).toBeVisible();
    await presenter.page.keyboard.press('b');
  });

  await test.step('a click on the stage gives the arrow keys back to the presentation', async () => {
    await presenter.stage.click({ position: { x: 4, y: 4 } });
    await presenter.page.keyboard.press('ArrowRight');
    await expect(page.getByTestId('answer')).toBeVisible();
  });

  await test.step('it uses the language of the next presentation', async () => {
    await page.keyboard.press('p');
    await simulator.more(/中文/);
    await simulator.press('p');
    await expect(presenter.page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(presenter.page.getByTestId('next-sentence')).toContainText(/[一-鿿]/);
  });

  await test.step('at 200 % it is one column, and goes on without the audience view', async () => {
    await page.goto('./blank.html');
    await presenter.page.setViewportSize({ width: 640, height: 360 });
    await presenter.press('PageDown', 2);
    await expect(presenter.page.getByTestId('step-number')).toContainText('4');
    const main = presenter.page.getByTestId('presenter');
    expect(await main.evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);
  });
});

test('the presenter reads a talk’s notes, sees the next picture, and jumps from the menu', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/playlists/talk-5');
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Exit' })).toBeAttached();
  await simulator.idle();
  const { page: presenter } = await openPresenterWindow(simulator);
  await expect(presenter.getByTestId('slide').first()).toContainText(
    'An overview of Kafka replication',
  );
  await expect(presenter.getByTestId('next-picture')).toContainText('Committing a record');
  await presenter.getByRole('button', { name: 'Menu' }).click();
  await presenter.getByTestId('playlist').getByRole('button').nth(2).click();
  await expect(audienceCaption(page)).toBeVisible();
  const notes = presenter.getByTestId('notes');
  await expect(notes).toContainText('Each row is one broker’s copy');
  const { px, hidden } = await notes.evaluate((node) => ({
    px: parseFloat(getComputedStyle(node).fontSize),
    hidden: node.scrollHeight - node.clientHeight,
  }));
  expect(px).toBeGreaterThanOrEqual(20);
  expect(hidden).toBe(0);

  await test.step('its slider scrubs the audience view', async () => {
    await simulator.press('PageDown');
    const rested = (await page.getByRole('slider').getAttribute('aria-valuenow')) ?? '';
    await presenter.getByRole('button', { name: 'Menu' }).click();
    await presenter.getByRole('slider').click();
    await expect(page.getByRole('slider')).not.toHaveAttribute('aria-valuenow', rested);
  });

  await test.step('after a rehearsal, it shows what Present was pressed for', async () => {
    await page.keyboard.press('Escape');
    await simulator.open('#/playlists/talk-5');
    await page.getByRole('button', { name: /^Present from 2,/ }).click();
    await expect(presenter.getByTestId('step-number')).toHaveText(/^Step 2 of/);
  });
});
