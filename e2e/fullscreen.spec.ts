import type { Page } from '@playwright/test';
import { expect, test } from './simulator-page';
import { currentStep, present } from './presentation';

const PLACE = '#/minikafka/shrink-recover-fence/append';

/** Whether the whole page fills the screen. */
async function isFull(page: Page): Promise<boolean> {
  return await page.evaluate(() => document.fullscreenElement === document.documentElement);
}

/** Records each wake lock that the browser grants. */
async function noteLocks(page: Page): Promise<void> {
  await page.addInitScript(() => {
    if (!('wakeLock' in navigator)) return;
    const locks: WakeLockSentinel[] = [];
    const request = navigator.wakeLock.request.bind(navigator.wakeLock);
    navigator.wakeLock.request = async (type) => {
      const lock = await request(type);
      locks.push(lock);
      return lock;
    };
    Object.assign(window, { locks });
  });
}

/** Of each wake lock, in their order: whether it still holds. */
async function locksHeld(page: Page): Promise<readonly boolean[]> {
  return await page.evaluate(() => {
    const { locks } = window as unknown as { locks: readonly WakeLockSentinel[] };
    return locks.map(({ released }) => !released);
  });
}

test('the screen stays awake during a presentation', async ({
  simulator,
  context,
  browserName,
}) => {
  // The headless shell denies every permission that was not granted.
  if (browserName === 'chromium') await context.grantPermissions(['screen-wake-lock']);
  const { page } = simulator;
  await noteLocks(page);
  await present(simulator, PLACE);
  await expect.poll(() => locksHeld(page)).toEqual([true]);
  // A browser takes the lock away while the page is hidden; it is asked for again afterwards.
  await page.evaluate(async () => {
    const { locks } = window as unknown as { locks: readonly WakeLockSentinel[] };
    await locks[0]?.release();
    document.dispatchEvent(new Event('visibilitychange'));
  });
  await expect.poll(() => locksHeld(page)).toEqual([false, true]);
  await page.keyboard.press('p');
  await expect.poll(() => locksHeld(page)).toEqual([false, false]);
});

test('the presentation continues without full screen and the wake lock API', async ({
  simulator,
}) => {
  const { page } = simulator;
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('refused'));
    Reflect.deleteProperty(Navigator.prototype, 'wakeLock');
  });
  await present(simulator, PLACE);
  expect(await page.evaluate(() => 'wakeLock' in navigator)).toBe(false);
  expect(await isFull(page)).toBe(false);
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toBeVisible();
});

test('a presentation leaves full screen as it found it', async ({ simulator, page }) => {
  await test.step('presenting enters and leaves full screen', async () => {
    await present(simulator, PLACE);
    await expect.poll(() => isFull(page)).toBe(true);
    // Leave full screen and enter it again during the presentation.
    await page.keyboard.press('f');
    await expect.poll(() => isFull(page)).toBe(false);
    await expect(currentStep(page)).toHaveText('The leader appends “one”');
    await page.keyboard.press('f');
    await expect.poll(() => isFull(page)).toBe(true);
    await page.keyboard.press('p');
    await expect.poll(() => isFull(page)).toBe(false);
    await expect(simulator.title).toBeVisible();
  });

  await test.step('full screen stays on after a presentation if it was on before', async () => {
    await simulator.open(PLACE);
    // Full screen needs a user's action, and Firefox does not count a modifier key as one.
    await page.keyboard.press('x');
    await page.evaluate(() => document.documentElement.requestFullscreen());
    await page.keyboard.press('p');
    await expect(currentStep(page)).toBeVisible();
    await page.keyboard.press('p');
    await expect(simulator.title).toBeVisible();
    await simulator.idle();
    expect(await isFull(page)).toBe(true);
  });
});
