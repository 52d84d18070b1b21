import type { Page } from '@playwright/test';
import { boxOf } from './box-of';
import { openMenuOf } from './sandbox-controls';
import { expect, test } from './simulator-page';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

test('the first wire is the stage’s first tab stop, right after the top bar', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/sandbox');
  await expect(button(page, 'Crash broker 1')).toBeVisible();
  await page.getByRole('link', { name: 'isrscope' }).focus();
  const wire = button(page, 'Disconnect broker 2 from broker 1');
  await simulator.press('Tab', 9);
  await expect(wire).toBeFocused();
  await simulator.press('Shift+Tab');
  await expect(button(page, 'More actions')).toBeFocused();
});

test('a link is cut by a click on the middle of its button, and restored by one on its wire', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/sandbox');
  await button(page, 'Disconnect broker 3 from broker 1').click();
  const sign = await boxOf(button(page, 'Reconnect broker 3 to broker 1'));
  // The wire runs up in the second lane to the right of its sign.
  await page.mouse.click(sign.x + 1.43 * sign.width, sign.y - sign.height);
  await expect(button(page, 'Disconnect broker 3 from broker 1')).toBeVisible();
});

test('the focus stays on a wire that is toggled, and on the stage when a sign vanishes', async ({
  simulator,
  page,
}) => {
  await simulator.stayPausedAfterActions();
  await simulator.open('#/sandbox');
  const focused = simulator.stage.locator('[role="button"]:focus');
  await button(page, 'Disconnect broker 3 from broker 1').press('Enter');
  await expect(focused).toHaveAccessibleName('Reconnect broker 3 to broker 1');
  await button(page, 'Disconnect broker 3 from the controller').press('Enter');
  await expect(focused).toHaveAccessibleName(/^Reconnect broker 3/);
  await simulator.press('Enter');
  await expect(focused).toHaveAccessibleName('Disconnect broker 3 from the controller');

  // The cluster view has one sign for all of a broker's faults, and none without a fault.
  await simulator.open('#/sandbox/cluster');
  await openMenuOf(simulator, 'broker-3');
  await page
    .getByRole('menuitem', { name: /^Isolate/ })
    .first()
    .click();
  const sign = button(page, 'Restore all connections of broker 3');
  await sign.press('Enter');
  await expect(sign).toHaveCount(0);
  await expect(focused).toHaveCount(1);
});

test('the focus stays on the stage when its message is delivered', async ({ simulator }) => {
  await simulator.open('#/kafka/slow-follower/38');
  const request = simulator.stage.getByRole('button', { name: /^AlterPartition request/ });
  await request.focus();
  await simulator.press('End');
  await expect(request).toHaveCount(0);
  await expect(simulator.stage.locator('[role="button"]:focus')).toHaveCount(1);
});

test('the focus goes into an opened partition, and returns to its column', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/one-crash-many-partitions/34');
  const column = page.getByTestId('partition-orders-1');
  const back = page.getByTestId('all-partitions');
  await column.press('Enter');
  await expect(back).toBeFocused();
  await simulator.press('Enter');
  await expect(column).toBeFocused();

  // Both views have this broker, so the focused target does not vanish.
  await simulator.press('Enter');
  await expect(back).toBeFocused();
  await page.getByTestId('broker-3').focus();
  await simulator.press('Escape');
  await expect(column).toBeFocused();

  await page.getByTestId('replica-leader').first().click();
  await expect(back).toBeVisible();
});

test('a screen reader gets the rule’s values and the selection, and no drawn word twice', async ({
  simulator,
}) => {
  await simulator.open('#/kafka/slow-follower/38');
  await expect(simulator.stage.getByTestId('rule')).toHaveAccessibleName(/14\.1\ss.*10\ss/);
  expect(await simulator.stage.locator('svg.stage').ariaSnapshot()).not.toContain('- text:');
  const record = simulator.stage.getByRole('button', { name: /^Record a at offset 0 of broker 2/ });
  await expect(record).toHaveAttribute('aria-pressed', 'false');
  await record.press('Space');
  await expect(record).toHaveAttribute('aria-pressed', 'true');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a tap beside a wire’s small sign disconnects that link', async ({
    simulator,
    page,
    browserName,
  }) => {
    await simulator.open('#/sandbox');
    const wire = page.locator('[data-control="link 1 3"], [data-control="link 3 1"]');
    const { x, y, width, height } = await boxOf(wire.locator('> rect'));
    expect(height).toBeLessThan(36);
    const beside = [x + width / 2, y + height / 2 + 20] as const;
    // Playwright cannot tap in Firefox.
    await (browserName === 'firefox'
      ? page.mouse.click(...beside)
      : page.touchscreen.tap(...beside));
    await expect(wire).toHaveAccessibleName(/^Reconnect/);
  });
});
