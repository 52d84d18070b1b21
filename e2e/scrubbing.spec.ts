import type { Locator, Page } from '@playwright/test';
import { openMenuOf } from './sandbox-controls';
import { expect, test, type SimulatorPage } from './simulator-page';

const boxOf = (part: Locator) =>
  part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);

/** Drags across a timeline, and returns what `read` finds at the start and after each move. */
async function dragAcross<Seen>(page: Page, moves: number, read: () => Promise<Seen>) {
  const { x, y, width } = await boxOf(page.getByRole('slider', { name: 'Timeline' }));
  await page.mouse.move(x, y + 40);
  await page.mouse.down();
  const seen: Seen[] = [];
  for (let move = 0; move <= moves; move += 1) {
    await page.mouse.move(x + (width * move) / moves, y + 40);
    seen.push(await read());
  }
  await page.mouse.up();
  return seen;
}

for (const id of ['follower-leaves-the-isr', 'leader-failover', 'deposed-leader-is-fenced']) {
  test(`three quarters of 150 moves through ${id} change the picture`, async ({
    simulator,
    page,
  }) => {
    await simulator.open(`#/kafka/${id}/0`);
    const seen = await dragAcross(page, 150, async () =>
      (await page.locator('svg.stage').innerHTML()).replace(
        /aria-label="[^"]*"|<title>.*?<\/title>/g,
        '',
      ),
    );
    expect(seen.slice(1).filter((picture, move) => picture !== seen[move]).length).toBeGreaterThan(
      112,
    );
  });
}

test('a fetch in a Try it can be dragged', async ({ simulator, page }) => {
  await simulator.open('#/kafka/follower-leaves-the-isr/try');
  const fetches = simulator.marks('fetch');
  const places = await dragAcross(page, 100, async () => {
    await simulator.idle();
    return fetches.evaluateAll((all) => all[0]?.getAttribute('transform'));
  });
  expect(new Set(places).size).toBeGreaterThan(8);
});

/** Opens lesson 4, and returns the box of the chapter in which the lag grows for 6 s. */
async function openWait(simulator: SimulatorPage): Promise<DOMRect> {
  await simulator.open('#/kafka/follower-leaves-the-isr/35');
  return await boxOf(simulator.page.getByRole('listitem', { name: 'The lag grows' }));
}

test('a figure is dragged through its own step, and an embed’s last line through its run', async ({
  simulator,
  page,
}) => {
  await simulator.enableAnimation();
  await page.goto('learn/replication-in-one-minute/');
  const figure = page.locator('#step-proposed figure');
  const clock = figure.getByTestId('clock');
  await figure.getByRole('slider').fill('30');
  await expect(clock).toHaveText(/^[23](\.\d)?\ss/);
  await figure.getByRole('slider').fill('75');
  await expect(clock).toHaveText(/^[78](\.\d)?\ss/);
  await figure.getByRole('button', { name: 'Play this step' }).click();
  await expect(figure).toHaveAttribute('data-state', 'still');
  await expect(figure.getByRole('slider')).toHaveValue('100');

  await page.goto('?embed=1&parts=stage,sentence#/kafka/replication-in-one-minute/proposed');
  await expect(page.getByTestId('step-counter')).toHaveText('5 of 12');
  const { x, y, width, height } = await boxOf(page.getByRole('slider', { name: 'Timeline' }));
  await page.mouse.click(x + width - 2, y + height / 2);
  await expect(page.getByTestId('step-counter')).toHaveText(/^([6-9]|1\d) of 12$/);
});

test('a finger drags a lesson and leaves it within a wait, without a request for frames', async ({
  simulator,
  page,
  browserName,
}) => {
  const { x, y, width } = await openWait(simulator);
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))),
  );
  await expect(page.locator('[data-idle="true"]')).toBeVisible();
  // From here on, the worker hears nothing.
  await page.evaluate(() => {
    Worker.prototype.postMessage = () => undefined;
  });
  const touch = await page.context().newCDPSession(page);
  for (const [type, share] of [
    ['touchStart', 2],
    ['touchMove', 1],
    ['touchMove', 0.8],
  ] as const)
    await touch.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: [{ x: x + share * width, y: y + 30 }],
    });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect(page.getByTestId('clock')).toHaveText(/^5\.\d+ s$/);
  await expect(simulator.drawn('head 3')).toContainText(/Lags [45]/);
});

test('Why and Share leave the picture in a wait, and a fault begins there', async ({
  simulator,
  page,
}) => {
  const { x, y, width } = await openWait(simulator);
  await page.mouse.click(x + 0.55 * width, y + 30);
  const clock = page.getByTestId('clock');
  await expect(clock).toHaveText(/^3\./);
  await page.getByRole('button', { name: 'Share' }).click();
  await simulator.idle();
  await page.keyboard.press('Escape');
  await page.keyboard.press('w');
  await expect(page.getByTestId('why-ahead')).toContainText('at 6.609 s');
  await expect(clock).toHaveText(/^3\./);

  await openMenuOf(simulator, 'broker-2');
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Brokers and faults' }).click();
  const bar = page.getByTestId('fault-bar').last();
  await expect(bar.locator('.whole')).toHaveAttribute('aria-valuenow', /^3\./);
  await expect(clock).toHaveText(/^([7-9]|\d\d)\./);
});
