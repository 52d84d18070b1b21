import type { Page } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

test('each control takes one click, and a slip is one Undo away', async ({ simulator, page }) => {
  await simulator.open('#/sandbox');
  await button(page, 'Crash broker 2').click();
  await expect(simulator.drawn('head 2')).toContainText('Crashed');
  await button(page, /^Undo: /).click();
  await expect(button(page, 'Crash broker 2')).toBeVisible();

  await button(page, 'Pause the controller').click();
  await expect(button(page, 'Resume the controller')).toBeVisible();
  await button(page, 'acks=1').click();
  await expect(button(page, 'acks=1')).toHaveAttribute('aria-pressed', 'true');
  await button(page, 'Lower the rate of writes').click();
  await expect(page.getByRole('group', { name: 'the rate of writes' })).toHaveText('only Send');
});

test('a wire is disconnected and restored by a click or a key, and has its menu', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/sandbox');
  await button(page, 'Disconnect broker 3 from broker 1').press('Enter');
  const restore = button(page, /^Reconnect broker . to broker .$/);
  await expect(restore).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(restore).toBeHidden();

  const wire = page.locator('[data-control="link 2 controller"] > rect');
  await wire.click();
  await expect(page.getByTestId('link-cut')).toHaveCount(1);
  await wire.click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Restore' }).click();
  await expect(page.getByTestId('link-cut')).toHaveCount(0);
});

test('a double click or a key that repeats toggles a control once', async ({ simulator, page }) => {
  await simulator.open('#/sandbox');
  await page.locator('[data-control="link 2 controller"] > rect').dblclick();
  await simulator.idle();
  await expect(page.getByTestId('link-cut')).toHaveCount(1);
  for (const name of [/^Reconnect /, 'Crash broker 3']) {
    await button(page, name).focus();
    for (let time = 0; time < 2; time += 1) {
      await page.keyboard.down('Enter');
      await simulator.idle();
    }
    await page.keyboard.up('Enter');
  }
  await expect(page.getByTestId('link-cut')).toHaveCount(0);
  await expect(button(page, 'Restart broker 3')).toBeVisible();
});

test('the cluster view and the projector have the same controls', async ({ simulator, page }) => {
  await simulator.open('#/sandbox/cluster');
  await button(page, 'Pause broker 4').click();
  await expect(button(page, 'Resume broker 4')).toBeVisible();
  await simulator.more('Present');
  await expect(page.getByRole('toolbar')).toBeVisible();
  await button(page, 'Crash broker 1').click();
  await expect(button(page, 'Restart broker 1')).toBeVisible();
});

test('a lesson and an exported picture have no controls, and a challenge only its own', async ({
  simulator,
  page,
}) => {
  const controls = page.locator('[data-control]');
  await simulator.open('#/kafka/follower-leaves-the-isr/0');
  await simulator.press('End');
  await expect(controls).toHaveCount(0);
  await expect(async () => {
    await page.locator('#next-button').click();
    await simulator.idle();
    expect(await simulator.caption.innerText()).toContain('Challenge:');
  }).toPass();
  await expect(button(page, /^(Crash|Pause|acks)/)).toHaveCount(0);
  await button(page, 'Disconnect broker 2 from broker 1').press('Enter');
  await simulator.idle();
  await button(page, 'Send a record').click();
  await simulator.idle();
  await button(page, /^Run the clock/).click();
  await expect(page.getByTestId('conclusion')).toContainText('Solved');

  await simulator.open('#/sandbox');
  await expect(controls.first()).toBeVisible();
  await simulator.press('i');
  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('svg.stage, img').first()).toBeAttached();
  await expect(dialog.locator('[data-control], [data-testid=link-open]')).toHaveCount(0);
});

test('Sandbox continues the last run, and My runs and New are there', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/sandbox');
  await button(page, 'Crash broker 3').click();
  await expect(button(page, 'Restart broker 3')).toBeVisible();
  await simulator.open('#/kafka/slow-follower/0');
  await page.reload();
  await page.getByRole('link', { name: 'Sandbox' }).click();
  await expect(button(page, 'Restart broker 3')).toBeVisible();

  await openMiniKafka(page);
  await button(page, 'New').click();
  await page.getByRole('menuitem', { name: 'My runs…' }).click();
  await button(page, /^Sandbox, Apache Kafka /).click();
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
});

async function openMiniKafka(page: Page): Promise<void> {
  await button(page, 'New').click();
  await page.getByRole('menuitem', { name: 'MiniKafka' }).click();
  await expect(button(page, 'refresh_isr()')).toBeVisible();
}

test('MiniKafka’s calls are in the side column, and below a presented stage', async ({
  simulator,
  page,
}) => {
  const calls = page.getByTestId('calls');
  await simulator.open('#/sandbox');
  await expect(button(page, 'Crash broker 2')).toBeVisible();
  await expect(calls).toHaveCount(0);
  await openMiniKafka(page);
  await expect(page.getByTestId('inspector').getByTestId('calls')).toBeVisible();
  await button(page, 'Raise the lag limit in a new run').press('Enter');
  await expect(calls).toContainText('lag limit 1');
  await expect(button(page, 'Raise the lag limit in a new run')).toBeFocused();
  await button(page, 'refresh_isr()').press('Space');
  await expect(simulator.captionText).toContainText('The ISR stays');
  await expect(button(page, 'refresh_isr()')).toBeFocused();
  expect(await violationsInBothThemes(page)).toEqual([]);

  await simulator.press('p');
  await expect(page.getByTestId('inspector')).toHaveCount(0);
  await button(page, 'append()').click();
  await button(page, 'fetch_followers_once()').click();
  await expect(page.getByTestId('producer')).toHaveAccessibleName(/acknowledged/i);
});

test('on a short phone, MiniKafka’s calls leave room for the story, and Show me finds them', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/sandbox');
  await openMiniKafka(page);
  await page.setViewportSize({ width: 375, height: 667 });
  await button(page, 'refresh_isr()').click();
  await expect(page.getByText('The ISR stays').first()).toBeInViewport({ ratio: 1 });
  await button(page, 'Raise the lag limit in a new run').click();
  await expect(page.getByTestId('calls')).toContainText('lag limit 1');

  await button(page, 'fetch_followers_once()').click();
  await expect(button(page, 'advance_ms(5000)')).not.toBeInViewport({ ratio: 0.9 });
  await button(page, 'Hint').click();
  await button(page, 'Show me').click();
  await expect(page.getByTestId('callout')).toHaveText('advance_ms(5000)');
  await expect(button(page, 'advance_ms(5000)')).toBeInViewport({ ratio: 0.9 });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a tap shows a thing’s controls, each large enough for a finger', async ({
    simulator,
    page,
    browserName,
  }) => {
    // Playwright cannot tap in Firefox.
    const tap = browserName === 'firefox' ? 'click' : 'tap';
    await simulator.open('#/sandbox');
    const shown = page.getByTestId('controls').getByRole('button');
    await expect(shown).toHaveCount(0);
    for (const thing of ['producer', 'isr', 'controller', 'broker-2']) {
      await page.getByTestId(thing)[tap]({ position: { x: 30, y: 15 } });
      await expect(shown.first()).toBeFocused();
      const boxes = await shown.evaluateAll((all) =>
        all.map((each) => each.getBoundingClientRect().toJSON() as DOMRect),
      );
      expect(
        boxes.filter(
          ({ width, height, left, right }) =>
            Math.min(width, height) < 44 || left < 0 || right > 390,
        ),
      ).toEqual([]);
      if (thing !== 'broker-2') await page.keyboard.press('Escape');
    }
    expect(await violationsInBothThemes(page)).toEqual([]);
    await button(page, 'Crash broker 2')[tap]();
    await expect(simulator.drawn('head 2')).toContainText('Crashed');
    await expect(shown).toHaveCount(0);
  });
});
