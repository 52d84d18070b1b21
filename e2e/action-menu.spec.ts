import type { Locator } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { menuItem, openMenuOf } from './sandbox-controls';
import { expect, test, type SimulatorPage } from './simulator-page';

test.beforeEach(({ simulator }) => simulator.stayPausedAfterActions());

const LESSON = '#/kafka/slow-follower/healthy';
const preview = ({ page }: SimulatorPage): Locator => page.getByTestId('action-preview');

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('one tap runs a command, and an unavailable item says why', async ({
    simulator,
    page,
    browserName,
  }) => {
    await simulator.open(LESSON);
    await simulator.stage.getByTestId('broker-3').tap({ position: { x: 20, y: 20 } });
    await expect(page.getByTestId('menu')).toBeInViewport({ ratio: 1 });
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

test('a broker’s menu works by pointer and by keyboard', async ({
  simulator,
  page,
  browserName,
}) => {
  await test.step('a click opens the menu at that spot with a preview, and only Inspect opens the inspector', async () => {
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
    await menuItem(simulator, 'Inspect').click();
    await expect(simulator.sentence).toContainText('Broker 2 is in the ISR');
    await expect(simulator.why).toBeVisible();
    await simulator.tab('Story');
  });

  await test.step('a double click on Crash gives one command, and the lesson is one click away', async () => {
    await simulator.open(LESSON);
    const [title, frame] = [await simulator.title.innerText(), await simulator.frame()];
    await expect(page.getByTestId('controls')).toBeHidden();
    await openMenuOf(simulator, 'broker-2');
    await menuItem(simulator, 'Crash broker 2').click({ clickCount: 2 });
    await expect(page.getByRole('button', { name: 'Undo: crash' })).toBeVisible();
    await expect(page.getByTestId('menu')).toBeHidden();
    await expect(simulator.captionText).toContainText('Broker 2 crashes');
    await expect(page.getByTestId('branch-notice')).toContainText('The lesson is unchanged');
    await page.getByRole('button', { name: 'Back to the lesson' }).click();
    await expect(simulator.title).toHaveText(title);
    await simulator.idle();
    expect(await simulator.frame()).toBe(frame);
    await expect(page.getByTestId('branch-notice')).toBeHidden();
  });

  await test.step('the keyboard moves through the menu and its submenus, and the focus returns', async () => {
    await simulator.open(LESSON);
    const frame = await simulator.frame();
    await openMenuOf(simulator, 'broker-2');
    const moves: readonly (readonly [key: string, focused: string])[] = [
      ['ArrowUp', 'Inspect'],
      ['Home', 'Crash broker 2'],
      ['ArrowDown', 'Shut down cleanly'],
      ['d', 'Disconnect from'],
      ['ArrowRight', 'Broker 1'],
      ['ArrowLeft', 'Disconnect from'],
      ['d', 'Disk faults'],
      ['Enter', 'Fill up the disk'],
      ['c', 'Crash and lose unflushed records…'],
      ['d', 'Delete the log'],
      // A disabled item can be read but not chosen.
      ['Enter', 'Delete the log'],
    ];
    for (const [key, focused] of moves) {
      await page.keyboard.press(key);
      await expect(menuItem(simulator, focused)).toBeFocused();
    }
    await expect(preview(simulator)).toContainText('must crash or shut down first');
    await simulator.press('Escape', 2);
    await expect(simulator.stage.getByTestId('broker-2')).toBeFocused();
    expect(await simulator.frame()).toBe(frame);
    await openMenuOf(simulator, 'broker-2');
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('branch-notice')).toBeVisible();
    await expect(simulator.stage.getByTestId('broker-2')).toBeFocused();
  });
});
