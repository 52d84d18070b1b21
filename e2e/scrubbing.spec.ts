import { boxOf } from './box-of';
import { expect, test, type SimulatorPage } from './simulator-page';

/** Opens lesson 4, and returns the box of the chapter in which the lag grows for 6 s. */
async function openWait(simulator: SimulatorPage): Promise<DOMRect> {
  await simulator.open('#/kafka/follower-leaves-the-isr/35');
  return await boxOf(simulator.page.getByRole('listitem', { name: 'The lag grows' }));
}

test('a drag changes the picture between frames, and a click leaves it within a wait', async ({
  simulator,
  page,
}) => {
  const { x, y, width } = await openWait(simulator);
  await page.mouse.move(x + 0.1 * width, y + 30);
  await page.mouse.down();
  const follower = simulator.drawn('head 3');
  for (const [share, lag] of [
    [0.45, /Lags [23]/],
    [0.8, /Lags [45]/],
  ] as const) {
    await page.mouse.move(x + share * width, y + 30);
    await expect(follower).toContainText(lag);
  }
  await page.mouse.up();

  await page.mouse.click(x + 0.55 * width, y + 30);
  const clock = page.getByTestId('clock');
  await expect(clock).toHaveText(/^3\./);
  await page.keyboard.press('w');
  await expect(page.getByTestId('why-ahead')).toContainText('at 6.609 s');
  await expect(clock).toHaveText(/^3\./);
});

test('a finger drags a lesson and leaves it within a wait, without a request for frames', async ({
  simulator,
  page,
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
