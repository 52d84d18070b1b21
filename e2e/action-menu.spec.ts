import type { Locator } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { menuItem } from './sandbox-controls';
import { expect, test, type SimulatorPage } from './simulator-page';

test.beforeEach(({ simulator }) => simulator.stayPausedAfterActions());

const LESSON = '#/kafka/slow-follower/healthy';
const preview = ({ page }: SimulatorPage): Locator => page.getByTestId('action-preview');

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('one tap runs a command, and an unavailable item says why', async ({ simulator, page }) => {
    await simulator.open(LESSON);
    await simulator.stage.getByTestId('broker-3').tap({ position: { x: 20, y: 20 } });
    await expect(page.getByTestId('menu')).toBeInViewport({ ratio: 1 });
    const [menu, broker] = [
      await boxOf(page.getByTestId('menu')),
      await boxOf(simulator.stage.getByTestId('broker-3')),
    ];
    expect(menu.top >= broker.bottom || menu.bottom <= broker.top, 'clear of its broker').toBe(
      true,
    );
    const pause = menuItem(simulator, 'Pause (long GC)');
    expect((await pause.boundingBox())?.height).toBeGreaterThanOrEqual(44);
    await expect(preview(simulator)).toHaveCount(0);
    const restart = menuItem(simulator, 'Restart');
    const reason = restart.getByText('must crash or shut down first');
    await expect(reason).toBeHidden();
    // Playwright would wait for a disabled item to become enabled.
    await restart.tap({ force: true });
    await expect(reason).toBeInViewport({ ratio: 1 });
    await pause.tap();
    await expect(page.getByTestId('menu')).toBeHidden();
    await expect(simulator.stage.getByTestId('broker-3')).toHaveAccessibleName(/^Broker 3, paused/);
  });
});

test('a broker’s menu opens at the pointer with a preview, and a double click gives one command', async ({
  simulator,
  page,
}) => {
  await simulator.open(LESSON);
  const broker = simulator.stage.getByTestId('broker-2');
  const box = await broker.boundingBox();
  const [x, y] = [(box?.x ?? 0) + 40, (box?.y ?? 0) + 30];
  await page.mouse.click(x, y, { clickCount: 2 });
  const menu = await page.getByTestId('menu').boundingBox();
  expect((menu?.x ?? 0) - x).toBeCloseTo(10, -1);
  await expect(page.getByTestId('menu')).toBeInViewport({ ratio: 1 });
  await expect(simulator.why).toBeHidden();
  await menuItem(simulator, 'Isolate from the cluster').hover();
  await expect(preview(simulator)).toContainText('Broker 2 leaves the ISR after about');
  await expect(preview(simulator)).toContainText('Starts a branch');
  await expect(preview(simulator)).toBeInViewport({ ratio: 1 });
  expect(await violationsInBothThemes(page, { within: 'dialog' })).toEqual([]);

  const [title, frame] = [await simulator.title.innerText(), await simulator.frame()];
  await menuItem(simulator, 'Crash broker 2').click({ clickCount: 2 });
  await expect(page.getByRole('button', { name: 'Undo: crash' })).toBeVisible();
  await expect(page.getByTestId('menu')).toBeHidden();
  await expect(simulator.captionText).toContainText('Broker 2 crashes');
  await expect(page.getByTestId('branch-notice')).toContainText('The lesson is unchanged');
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(simulator.title).toHaveText(title);
  await simulator.idle();
  expect(await simulator.frame()).toBe(frame);
});
