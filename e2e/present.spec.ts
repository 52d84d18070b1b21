import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { currentStep, present } from './presentation';
import { presentationProblems } from './presentation-layout';
import { refuseFullScreen } from './refuse-full-screen';
import { expect, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

/** Whether the whole page fills the screen. */
async function isFull(page: Page): Promise<boolean> {
  return await page.evaluate(() => document.fullscreenElement === document.documentElement);
}

/** Records each wake lock that the browser grants. */
async function noteLocks(page: Page): Promise<void> {
  await page.addInitScript(() => {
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

test('a presentation fills the screen and keeps it awake, and leaves it as it was', async ({
  simulator,
  page,
  context,
}) => {
  // The headless shell denies every permission that was not granted.
  await context.grantPermissions(['screen-wake-lock']);
  await noteLocks(page);
  await present(simulator, `${EXPERIMENT}/append`);
  await expect.poll(() => isFull(page)).toBe(true);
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
  await expect.poll(() => isFull(page)).toBe(false);

  await test.step('full screen stays on if it was on before, and F toggles it', async () => {
    await page.evaluate(() => document.documentElement.requestFullscreen());
    await page.keyboard.press('p');
    await expect(currentStep(page)).toBeVisible();
    for (const isOn of [false, true]) {
      await page.keyboard.press('f');
      await expect.poll(() => isFull(page)).toBe(isOn);
    }
    await simulator.press('p');
    await expect(simulator.title).toBeVisible();
    expect(await isFull(page)).toBe(true);
  });
});

test('a key that is held down waits for a question that has not appeared yet', async ({
  simulator,
  page,
}) => {
  await refuseFullScreen(page);
  await present(simulator, `${EXPERIMENT}/append`);
  await simulator.enableAnimation();
  await simulator.idle();
  await page.evaluate(() => {
    for (let press = 0; press < 8; press += 1)
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'ArrowRight', repeat: press > 0, bubbles: true }),
      );
  });
  await expect(page.getByTestId('room-question')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(currentStep(page)).toHaveText('acks=all is rejected');
});

test('the stage zooms to a broker, and the laser follows the pointer', async ({
  simulator,
  page,
}) => {
  await refuseFullScreen(page);
  await present(simulator, `${EXPERIMENT}/fence`);
  const picture = page.getByTestId('stage').locator('svg').first();
  const whole = await picture.boundingBox();
  await page.keyboard.press('2');
  await expect.poll(async () => (await picture.boundingBox())?.width).toBeGreaterThan(1400);
  await page.keyboard.press('Escape');
  await expect.poll(async () => (await picture.boundingBox())?.width).toBe(whole?.width);
  await page.mouse.move(300, 60);
  await page.keyboard.down('l');
  await page.mouse.move(400, 60);
  const laser = await page.getByTestId('laser').boundingBox();
  expect((laser?.x ?? 0) + (laser?.width ?? 0) / 2).toBeCloseTo(400, 0);
  await page.keyboard.up('l');
  await expect(page.getByTestId('laser')).toBeHidden();
  // Held on a broker the mouse points too, and leaves no ring there when a key follows.
  const record = picture.getByRole('button', { name: /^Record one at offset 0 of broker 1/ });
  await record.hover();
  await page.mouse.down();
  await expect(page.getByTestId('laser')).toBeVisible();
  // A press that lasts longer than 250 ms points and does not select.
  const pressedMs = await page.evaluate(() => performance.now());
  await page.waitForFunction((since) => performance.now() > since + 300, pressedMs);
  await page.mouse.up();
  await page.keyboard.press('PageDown');
  await expect(picture.locator(':focus')).toHaveCount(0);
});

test('a question takes the caption’s place, and the audience view is accessible', async ({
  simulator,
  page,
}) => {
  await refuseFullScreen(page);
  await present(simulator, `${EXPERIMENT}/shrink`);
  expect(await violationsInBothThemes(page)).toEqual([]);
  const before = await boxOf(simulator.stage);
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toBeVisible();
  expect(await boxOf(simulator.stage)).toEqual(before);
  expect(await violationsInBothThemes(page, { within: '[data-testid="room-question"]' })).toEqual(
    [],
  );
  await page.keyboard.press('w');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
});

test('a lesson is readable on an upright phone, whose buttons suit a thumb', async ({
  simulator,
  page,
}) => {
  await refuseFullScreen(page);
  await page.setViewportSize({ width: 390, height: 844 });
  expect(
    await presentationProblems(simulator, 'leader-and-followers', { minFontPx: 14, small: true }),
  ).toEqual([]);
  const sides = await page
    .getByRole('toolbar', { name: 'Presenting' })
    .getByRole('button')
    .evaluateAll((buttons) =>
      buttons
        .map((button) => button.getBoundingClientRect())
        .flatMap(({ width, height }) => [width, height]),
    );
  expect(sides).not.toEqual([]);
  expect(Math.min(...sides)).toBeGreaterThanOrEqual(44);
  expect(await violations(page)).toEqual([]);
});

test('on a phone held sideways, a Try it shows its brokers beside the slider', async ({
  simulator,
  page,
}) => {
  await refuseFullScreen(page);
  await page.setViewportSize({ width: 640, height: 360 });
  await simulator.open('#/kafka/follower-leaves-the-isr/try');
  await page.keyboard.press('p');
  await expect(page.getByTestId('room-sentence')).toBeInViewport();
  const slider = page.getByTestId('try-it').getByRole('slider');
  await expect(slider).toBeInViewport({ ratio: 1 });
  for (const id of [1, 3]) {
    const broker = page.getByRole('button', { name: new RegExp(`^Broker ${id},`) });
    await expect(broker).toBeInViewport({ ratio: 1 });
    const { x, width } = await boxOf(broker);
    expect(x + width).toBeLessThanOrEqual((await boxOf(slider)).x);
  }
  await page.getByRole('button', { name: 'Exit' }).click();
  await expect(simulator.title).toBeVisible();
});
