import { violations, violationsInBothThemes } from './axe';
import { setAnimation } from './motion';
import { expect, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test.describe('axe', () => {
  test.slow();

  test('finds nothing at an open question', async ({ simulator }) => {
    await simulator.open();
    expect(await violationsInBothThemes(simulator.page)).toEqual([]);
  });

  test('finds nothing on any tab, in the dialogs and while presenting', async ({ simulator }) => {
    await simulator.open(`${EXPERIMENT}/fence`);
    await simulator.tab('Why');
    expect(await violationsInBothThemes(simulator.page), 'Why').toEqual([]);
    for (const tab of ['Events', 'Metrics', 'Client', 'Config', 'Invariants', 'Notes']) {
      await simulator.tab(tab);
      expect(
        await violationsInBothThemes(simulator.page, { within: '[data-testid="inspector"]' }),
        tab,
      ).toEqual([]);
    }
    await simulator.page.getByTestId('more').click();
    expect(await violationsInBothThemes(simulator.page, { within: 'header' }), 'menu').toEqual([]);
    await simulator.more('Keyboard shortcuts');
    await expect(simulator.page.getByRole('dialog')).toBeVisible();
    expect(await violationsInBothThemes(simulator.page, { within: 'dialog' }), 'keys').toEqual([]);
    await simulator.page.keyboard.press('Escape');
    await expect(simulator.page.getByRole('dialog')).toBeHidden();
    await simulator.page.keyboard.press('/');
    const commands = simulator.page.getByRole('dialog');
    await commands.getByRole('button', { name: 'produce', exact: true }).click();
    expect(await violationsInBothThemes(simulator.page, { within: 'dialog' }), 'command').toEqual(
      [],
    );
    await simulator.page.keyboard.press('Escape');
    await expect(simulator.page.getByRole('dialog')).toBeHidden();
    await simulator.page.keyboard.press('p');
    await expect(simulator.page.getByRole('button', { name: 'Exit' })).toBeVisible();
    expect(await violationsInBothThemes(simulator.page), 'present').toEqual([]);
  });

  test('finds nothing in the library', async ({ simulator }) => {
    await simulator.open('#/library');
    await simulator.library();
    expect(await violationsInBothThemes(simulator.page)).toEqual([]);
  });

  test('finds nothing on a phone and on a broken invariant', async ({ simulator }) => {
    await simulator.page.setViewportSize({ width: 390, height: 844 });
    await simulator.open('#/minikafka/acked-and-lost');
    await simulator.press('End');
    await expect(simulator.page.getByTestId('caption-alert')).toBeVisible();
    expect(await violationsInBothThemes(simulator.page)).toEqual([]);
  });
});

test('a whole scenario can be learned with the keyboard alone', async ({ simulator }) => {
  const { page } = simulator;
  await simulator.open();
  // Past the top bar's links and buttons to the menu, which has the library.
  await simulator.press('Tab', 7);
  await expect(page.getByTestId('more')).toBeFocused();
  await page.keyboard.press('Enter');
  const library = page.getByTestId('more-menu').getByRole('link', { name: 'Library' });
  for (
    let stop = 0;
    stop < 20 && !(await library.evaluate((link) => link.matches(':focus')));
    stop += 1
  )
    await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Library', level: 1 })).toBeFocused();
  await expect(page.locator('a[data-scenario]').first()).toBeVisible();
  // Through the library by Tab, with a visible ring on each stop.
  for (let stop = 0; stop < 60; stop += 1) {
    await page.keyboard.press('Tab');
    const at = await page.evaluate(() => {
      const node = document.activeElement;
      if (node === null || node === document.body) return null;
      const { outlineStyle, outlineWidth } = getComputedStyle(node);
      return {
        // Firefox also focuses a scrollable list, which contains the same text.
        text: node.tagName === 'A' ? node.textContent : '',
        ring: outlineStyle !== 'none' && parseFloat(outlineWidth) >= 2,
        html: node.outerHTML.slice(0, 100),
      };
    });
    if (at === null) continue;
    expect(at.ring, `focus ring on ${at.html}`).toBe(true);
    if (at.text.includes('three conditions for ISR membership')) break;
  }
  await page.keyboard.press('Enter');
  await simulator.idle();
  await expect(simulator.title).toContainText('three conditions for ISR membership');
  await simulator.press('Home');
  await simulator.press('Shift+ArrowRight', 3);
  expect(await simulator.frame()).toBeGreaterThan(2);
  await simulator.press('PageUp');
  await simulator.press('w');
  await expect(page.locator('#side-panel')).toBeFocused();
  await simulator.press('n');
  await expect(page.getByTestId('notes')).toBeVisible();
  await simulator.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await simulator.press('b');
  await expect(simulator.title).toContainText('Branch');
});

test('the sentence of a frame is announced once the animation ends', async ({ simulator }) => {
  await simulator.enableAnimation();
  await simulator.open(`${EXPERIMENT}/0`);
  const spoken = simulator.page.getByTestId('spoken');
  await expect(spoken).toHaveAttribute('aria-live', 'polite');
  await simulator.press('ArrowRight');
  await expect(spoken).toContainText('Frame 1. Broker 1 appends “one”');
});

test('reduced motion shows the same frames without transitions', async ({ simulator }) => {
  await simulator.enableAnimation();
  await simulator.open(`${EXPERIMENT}/6`);
  const moved = await simulator.stageContents();
  await setAnimation(simulator.page, false);
  await simulator.press('ArrowLeft');
  await simulator.page.keyboard.press('ArrowRight');
  await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '6');
  await simulator.idle();
  expect(await simulator.stageContents()).toEqual(moved);
});

test('at 200 % zoom and on a phone nothing is cut off sideways', async ({ simulator }) => {
  for (const viewport of [
    { width: 640, height: 360 },
    { width: 390, height: 844 },
  ]) {
    await simulator.page.setViewportSize(viewport);
    await simulator.open(`${EXPERIMENT}/refuse`);
    const overflow = await simulator.page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    expect(overflow, `at ${viewport.width}`).toBeLessThanOrEqual(0);
    await simulator.caption.getByRole('button', { name: 'Next' }).scrollIntoViewIfNeeded();
    await expect(simulator.caption.getByRole('button', { name: 'Next' })).toBeInViewport();
  }
});

test('on a phone every control is at least 44 px high', async ({ simulator }) => {
  await simulator.page.setViewportSize({ width: 390, height: 844 });
  await simulator.open(`${EXPERIMENT}/refuse`);
  const small = await simulator.page.locator('button:visible').evaluateAll((buttons) =>
    buttons
      .map((button) => ({ box: button.getBoundingClientRect(), text: button.textContent.trim() }))
      .filter(({ box }) => box.height < 43.5)
      .map(({ box, text }) => `${text} ${box.height}`),
  );
  expect(small).toEqual([]);
});

test('on a phone the marks of the stage are large enough for a finger', async ({ simulator }) => {
  await simulator.page.setViewportSize({ width: 390, height: 844 });
  for (const place of [`${EXPERIMENT}/refuse`, '#/kafka/slow-follower/38']) {
    await simulator.open(place);
    const marks = await simulator.stage.getByRole('button').evaluateAll((found) =>
      found.map((mark) => {
        const touch = [...mark.querySelectorAll('rect')];
        const sizes = touch.map((rect) => rect.getBoundingClientRect());
        return {
          name: mark.getAttribute('aria-label') ?? '',
          size: Math.max(...sizes.map(({ width, height }) => Math.min(width, height))),
        };
      }),
    );
    expect(marks.length).toBeGreaterThan(5);
    // The touch target of a message is limited by the space between its neighbours.
    const small = marks.filter(({ name, size }) => size < 43.9 && !/ from broker/.test(name));
    expect(small).toEqual([]);
  }
  // Click just above the high watermark's flag.
  const flag = simulator.stage.getByRole('button', { name: /^High watermark/ });
  const box = await flag.boundingBox();
  await simulator.page.mouse.click((box?.x ?? 0) + 22, (box?.y ?? 0) + 18);
  await expect(flag).toHaveAttribute('aria-pressed', 'true');
});

test('forced colours keep the stage readable', async ({ simulator }) => {
  await simulator.page.emulateMedia({ forcedColors: 'active' });
  await simulator.open(`${EXPERIMENT}/fence`);
  await expect(simulator.stage).toContainText('High watermark 1');
  expect(await violations(simulator.page)).toEqual([]);
});

test('forced colours tell the open tab, the detail level and the labels apart', async ({
  simulator,
}) => {
  const { page } = simulator;
  await page.emulateMedia({ forcedColors: 'active' });
  await simulator.open('#/kafka/slow-follower/38');
  await simulator.tab('Why');
  await page.mouse.move(0, 0);
  const levels = await page
    .getByRole('group', { name: 'Level of detail' })
    .getByRole('button')
    .evaluateAll((buttons) => buttons.map((button) => getComputedStyle(button).backgroundColor));
  expect(new Set(levels).size).toBe(2);
  const underline = (open: boolean) =>
    page
      .getByRole('tab', { selected: open })
      .evaluateAll((tabs) => tabs.map((tab) => getComputedStyle(tab).borderBottomColor));
  const [shown] = await underline(true);
  expect(shown).not.toBe('rgba(0, 0, 0, 0)');
  expect(new Set(await underline(false))).toEqual(new Set(['rgba(0, 0, 0, 0)']));
  // No line is seen through a label: its fill is opaque.
  const fills = await simulator.stage
    .locator('rect[fill="var(--accent)"]')
    .evaluateAll((rects) => rects.map((rect) => getComputedStyle(rect).fill));
  expect(fills.length).toBeGreaterThan(0);
  expect(fills.filter((fill) => /rgba|\/ 0/.test(fill))).toEqual([]);
  const half = (await simulator.library()).locator('[aria-current] svg.begun path');
  await expect(half).not.toHaveCSS('fill', 'none');
});
