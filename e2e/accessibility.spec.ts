import { violations, violationsInBothThemes } from './axe';
import { setAnimation } from './motion';
import { openMenuOf } from './sandbox-controls';
import { expect, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

const INSPECTOR = { within: '[data-testid="inspector"]' };
const STAGE = { within: '[data-testid="stage"]' };
const DIALOG = { within: 'dialog' };

test('axe finds nothing at a question, on the stage, on any tab or in the dialogs', async ({
  simulator,
  page,
}) => {
  await simulator.open(`${EXPERIMENT}/refuse`);
  await simulator.tab('Why');
  expect(await violationsInBothThemes(page), 'question').toEqual([]);
  await simulator.more('Configuration…');
  expect(await violationsInBothThemes(page, DIALOG), 'Configuration').toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByTestId('more').click();
  expect(await violationsInBothThemes(page, { within: 'header' }), 'menu').toEqual([]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('button', { name: 'produce', exact: true }).click();
  expect(await violationsInBothThemes(page, DIALOG), 'command').toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await simulator.tab('Events');
  expect(await violationsInBothThemes(page, INSPECTOR), 'Events').toEqual([]);
  for (const [place, tabs] of [
    [`${EXPERIMENT}/fence`, ['Invariants', 'Story']],
    ['#/kafka/leader-crash/36', ['Metrics', 'Client view']],
  ] as const) {
    await simulator.open(place);
    for (const tab of tabs) {
      await simulator.tab(tab);
      expect(await violationsInBothThemes(page, INSPECTOR), tab).toEqual([]);
    }
  }
  await simulator.open('#/kafka/preferred-election-loses-record/20');
  expect(await violationsInBothThemes(page, STAGE), 'a rejection').toEqual([]);
  await simulator.open('#/kafka/one-crash-many-partitions/34');
  expect(await violationsInBothThemes(page, STAGE), 'the cluster view').toEqual([]);
  await simulator.open('#/kafka/leader-crash/20');
  expect(await violationsInBothThemes(page, STAGE), 'messages in flight').toEqual([]);
  await simulator.more('Keyboard shortcuts');
  await expect(page.getByTestId('marks')).toBeVisible();
  expect(await violationsInBothThemes(page, DIALOG), 'keys and legend').toEqual([]);
});

test('axe finds nothing in a branch or in the sandbox’s menu and form', async ({
  simulator,
  page,
}) => {
  await simulator.stayPausedAfterActions();
  await simulator.open('#/kafka/frozen-leader/25');
  await simulator.press('b');
  await simulator.press('r');
  await simulator.press('End');
  await expect(page.getByRole('button', { name: 'Undo: advance clock' })).toBeVisible();
  await simulator.tab('Upcoming');
  expect(await violationsInBothThemes(page), 'branch').toEqual([]);
  await openMenuOf(simulator, 'broker-2');
  expect(await violationsInBothThemes(page, DIALOG), 'menu').toEqual([]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect(page.getByRole('dialog')).toContainText('What will happen');
  expect(await violationsInBothThemes(page, DIALOG), 'run until').toEqual([]);
});

test('axe finds nothing on a phone, at a violated invariant or in the inspector', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/minikafka/acked-and-lost');
  await simulator.press('End');
  await expect(page.getByTestId('caption-alert')).toBeVisible();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await simulator.open('#/kafka/leader-crash/36');
  for (const tab of ['Metrics', 'Client view']) {
    await simulator.tab(tab);
    expect(await violations(page, INSPECTOR), tab).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), tab).toBe(390);
  }
});

test('a whole scenario can be learned with the keyboard alone', async ({ simulator }) => {
  const { page } = simulator;
  await simulator.open();
  await page.getByRole('link', { name: 'isrscope' }).press('Tab');
  await expect(page.getByRole('banner').getByRole('link', { name: 'Learn' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Learn', level: 1 })).toBeFocused();
  await expect(page.locator('a[data-scenario]').first()).toBeVisible();
  // Through Learn and the chapter by Tab, with a visible ring on each stop.
  for (const name of ['Follow MiniKafka', 'captured at append time']) {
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
      if (at.text.includes(name)) break;
    }
    await page.keyboard.press('Enter');
    await simulator.idle();
  }
  await expect(simulator.title).toContainText('captured at append time');
  await simulator.press('Home');
  await simulator.press('Shift+ArrowRight', 3);
  expect(await simulator.frame()).toBeGreaterThan(2);
  await simulator.press('PageUp');
  await simulator.press('w');
  await expect(page.locator('#side-panel')).toBeFocused();
  await simulator.press('n');
  await expect(page.getByTestId('story')).toBeVisible();
  await simulator.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await simulator.press('b');
  await expect(simulator.title).toContainText('Branch');
});

test('animation changes neither what is announced nor what is shown', async ({ simulator }) => {
  await test.step('the sentence of a frame is announced once the animation ends', async () => {
    await simulator.enableAnimation();
    await simulator.open(`${EXPERIMENT}/0`);
    const spoken = simulator.page.getByTestId('spoken');
    await expect(spoken).toHaveAttribute('aria-live', 'polite');
    await simulator.press('ArrowRight');
    await expect(spoken).toContainText('Frame 1. Broker 1 appends “one”');
  });

  await test.step('reduced motion shows the same frames, without transitions', async () => {
    await simulator.open(`${EXPERIMENT}/6`);
    const moved = await simulator.stageContents();
    await setAnimation(simulator.page, false);
    await simulator.press('ArrowLeft');
    await simulator.page.keyboard.press('ArrowRight');
    await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '6');
    await simulator.idle();
    expect(await simulator.stageContents()).toEqual(moved);
  });
});

test('small screens cut nothing off, and their targets are large enough', async ({ simulator }) => {
  await test.step('at 200 % zoom and on a phone nothing is cut off sideways', async () => {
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
      await simulator.stepButton('Next').scrollIntoViewIfNeeded();
      await expect(simulator.stepButton('Next')).toBeInViewport();
    }
  });

  await test.step('on a phone every control is at least 44 px high', async () => {
    await simulator.open(`${EXPERIMENT}/refuse`);
    const small = await simulator.page.locator('button:visible').evaluateAll((buttons) =>
      buttons
        .map((button) => ({ box: button.getBoundingClientRect(), text: button.textContent.trim() }))
        .filter(({ box }) => box.height < 43.5)
        .map(({ box, text }) => `${text} ${box.height}`),
    );
    expect(small).toEqual([]);
  });

  await test.step('on a phone the marks of the stage are large enough for a finger', async () => {
    for (const place of [`${EXPERIMENT}/refuse`, '#/kafka/slow-follower/38']) {
      await simulator.open(place);
      const marks = await simulator.stage.getByRole('button').evaluateAll((found) =>
        found.map((mark) => {
          const near = [...document.querySelectorAll('[data-near]')].filter(
            (area) => area.getAttribute('data-near') === mark.querySelector('title')?.textContent,
          );
          const touch = [...mark.querySelectorAll('rect'), ...near];
          const sizes = touch.map((rect) => rect.getBoundingClientRect());
          return {
            name: mark.getAttribute('aria-label') ?? '',
            size: Math.max(...sizes.map(({ width, height }) => Math.min(width, height))),
          };
        }),
      );
      expect(marks.length).toBeGreaterThan(5);
      const small = marks.filter(({ size }) => size < 43.9);
      expect(small).toEqual([]);
    }
    // Click just above the high watermark's flag.
    const flag = simulator.stage.getByRole('button', { name: /^High watermark/ });
    const box = await flag.boundingBox();
    await simulator.page.mouse.click((box?.x ?? 0) + 22, (box?.y ?? 0) - 5);
    await expect(flag).toHaveAttribute('aria-pressed', 'true');
  });
});

test('forced colours keep the page usable', async ({ simulator, page }) => {
  await test.step('forced colours keep the stage readable', async () => {
    await simulator.page.emulateMedia({ forcedColors: 'active' });
    await simulator.open(`${EXPERIMENT}/fence`);
    await expect(simulator.stage).toContainText('High watermark 1');
    expect(await violations(simulator.page)).toEqual([]);
  });

  await test.step('forced colours tell the open tab and the labels apart', async () => {
    await simulator.open('#/kafka/slow-follower/38');
    await simulator.tab('Why');
    await page.mouse.move(0, 0);
    const underlines = await page
      .getByRole('tab')
      .evaluateAll((tabs) => tabs.map((tab) => getComputedStyle(tab, '::after').borderBottomWidth));
    expect(underlines).toEqual(['0px', '2px', '0px', '0px']);
    // No line is seen through a label: its fill is opaque.
    await simulator.open('#/kafka/slow-follower/20');
    const fills = await simulator
      .marks('tag')
      .locator('rect')
      .evaluateAll((rects) => rects.map((rect) => getComputedStyle(rect).fill));
    expect(fills.length).toBeGreaterThan(0);
    expect(fills.filter((fill) => /rgba|\/ 0/.test(fill))).toEqual([]);
    await simulator.open('#/kafka/leader-failover/0');
    await simulator.press('PageDown');
    const half = (await simulator.openLearn()).locator('svg.begun path').first();
    await expect(half).not.toHaveCSS('fill', 'none');
  });
});
