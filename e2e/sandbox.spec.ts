import type { Page } from '@playwright/test';
import { TEST_MS } from '#testing/time-limits';
import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { menuItem, openMenuOf } from './sandbox-controls';
import { expect, test } from './simulator-page';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

test('a wire is toggled once by a click, a double click or a key that repeats, and keeps the focus', async ({
  simulator,
  page,
}) => {
  await simulator.stayPausedAfterActions();
  await simulator.open('#/sandbox');
  const cuts = page.getByTestId('link-cut');
  const wire = page.locator('[data-control="link 2 controller"] > rect');
  await wire.dblclick();
  await simulator.idle();
  await expect(cuts).toHaveCount(1);
  await wire.click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Restore' }).click();
  await expect(cuts).toHaveCount(0);

  await button(page, 'Disconnect broker 3 from broker 1').focus();
  for (let time = 0; time < 2; time += 1) {
    await page.keyboard.down('Enter');
    await simulator.idle();
  }
  await page.keyboard.up('Enter');
  const restore = button(page, 'Reconnect broker 3 to broker 1');
  await expect(restore).toBeFocused();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await restore.click();
  await expect(cuts).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a tap shows a thing’s controls, each large enough for a finger', async ({
    simulator,
    page,
  }) => {
    await simulator.open('#/sandbox');
    const shown = page.getByTestId('controls').getByRole('button');
    await expect(shown).toHaveCount(0);
    for (const thing of ['producer', 'broker-2']) {
      await page.getByTestId(thing).tap({ position: { x: 30, y: 15 } });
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
    await button(page, 'Crash broker 2').tap();
    await expect(simulator.drawn('head 2')).toContainText('Crashed');
    await expect(shown).toHaveCount(0);

    await test.step('a tap beside a wire’s small sign disconnects that link', async () => {
      const wire = page.locator('[data-control="link 1 3"], [data-control="link 3 1"]');
      const { x, y, width, height } = await boxOf(wire.locator('> rect'));
      await page.touchscreen.tap(x + width / 2, y + height / 2 + 20);
      await expect(wire).toHaveAccessibleName(/^Reconnect/);
    });
  });
});

test('a fault follows the pointer, and the run follows the fault', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/sandbox');
  await simulator.press('5');
  await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s*[3-9]/);
  const timeline = page.getByTestId('timeline-area');
  const size = await timeline.boundingBox();
  await openMenuOf(simulator, 'broker-3');
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  const bar = page.getByRole('slider', { name: /^Crash/ });
  await expect(bar).toHaveAttribute('aria-valuetext', /not repaired/);
  expect(await timeline.boundingBox()).toEqual(size);
  const before = (await bar.getAttribute('aria-valuetext')) ?? '';
  const xOf = async (selector: string) =>
    (await timeline.locator(selector).first().boundingBox())?.x ?? NaN;

  async function dragLeft(): Promise<void> {
    await bar.hover({ force: true });
    await page.mouse.down();
    const chapters = () => timeline.getByRole('list').innerHTML();
    const [x, y] = [(await boxOf(simulator.timeline)).x + 130, (await boxOf(bar)).y];
    await page.mouse.move(x + 8, y, { steps: 3 });
    const held = await chapters();
    await page.mouse.move(x, y, { steps: 2 });
    await expect(bar).not.toHaveAttribute('aria-valuetext', before);
    await simulator.idle();
    expect(await chapters()).toBe(held);
    await expect
      .poll(async () =>
        Math.abs((await xOf('[aria-label*="crashed"]')) - (await xOf('.fault .bar'))),
      )
      .toBeLessThan(20);
  }

  await dragLeft();
  await simulator.press('Escape');
  await page.mouse.up();
  await expect(bar).toHaveAttribute('aria-valuetext', before);
  await expect(simulator.title).not.toContainText('Branch');

  await dragLeft();
  const released = (await bar.getAttribute('aria-valuetext')) ?? '';
  await page.mouse.up();
  await expect(simulator.title).toContainText('Branch 1');
  await simulator.idle();
  await expect(bar).toHaveAttribute('aria-valuetext', released);
  expect(await violationsInBothThemes(page, { within: '[data-timeline]' })).toEqual([]);
});

test('an experiment ends with a debrief that leads to a comparison', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/sandbox');
  await simulator.press('5');
  await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s*[1-9]/);
  await expect(page).toHaveURL(/#\/sandbox$/);

  await button(page, 'acks=1').click();
  await expect(button(page, 'acks=1')).toHaveAttribute('aria-pressed', 'true');
  await expect(page).toHaveURL(/#\/run\//);
  await button(page, 'More for broker 1').click();
  await menuItem(simulator, 'Experiments').click();
  await page.getByRole('menuitem', { name: /^Crash at the worst moment/ }).click();
  const debrief = page.getByTestId('debrief');
  await expect(debrief).toContainText('was acknowledged and then lost.', { timeout: TEST_MS });
  await expect(debrief).toBeFocused();
  await expect(button(page, 'Play (Space)')).toBeVisible();
  await expect(
    simulator.stage.getByRole('button', { name: /^Record/, pressed: true }),
  ).toBeInViewport();
  await expect(debrief).toContainText('1 record was lost with acks=1, against 0 with acks=all.');
  expect(await violationsInBothThemes(page, { within: '[data-testid="debrief"]' })).toEqual([]);

  await button(page, 'What if acks=all?').click();
  await expect(page.getByTestId('verdict')).toContainText(
    '1 record was lost with acks=1, against 0 with acks=all.',
  );
  await expect(page.getByTestId('summary')).toHaveText([/1 of them lost/, /0 of them lost/]);
});

test('a goal is met, and another gives a hint and points at its first control', async ({
  simulator,
  page,
}) => {
  const goals = page.getByTestId('goals');
  const inGoals = (name: string | RegExp) => goals.getByRole('button', { name, exact: true });
  const pick = async (name: string) => {
    await inGoals(/^Goal \d of 8/).click();
    await page.getByRole('menuitem', { name }).click();
  };
  const callout = page.getByTestId('callout');
  await simulator.open('#/sandbox');
  await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s*[2-9]/);
  await expect(goals).toContainText('Goal 1 of 8');
  await page.getByRole('button', { name: 'Pause broker 3' }).click();
  await expect(goals).toContainText('Goal met: Stall the watermark');
  await expect(goals).toContainText('Goal 2 of 8');
  await expect(callout).toContainText('hold or drop');
  await button(page, 'Close the hint').click();
  await button(page, 'Continue').click();
  await expect(callout).toContainText('Drag this bar');

  await pick('Fence a request');
  await inGoals('Hint').click();
  await expect(page.getByTestId('goal-hint')).toContainText('old leader epoch');
  await inGoals('Show me').click();
  await expect(callout).toHaveText('Disconnect broker 1 from the controller');
});
