import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

const INSPECTOR = { within: '[data-testid="inspector"]' };
const DIALOG = { within: 'dialog' };

/** The texts that are on screen, including those in drawings, with their rendered size in px. */
function visibleTexts(
  page: Page,
): Promise<readonly { text: string; size: number; isOnStage: boolean }[]> {
  return page.evaluate(() => {
    const texts = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode() !== null) {
      const { parentElement: parent, nodeValue } = walker.currentNode;
      const text = nodeValue?.trim() ?? '';
      if (text === '' || parent?.closest('.visually-hidden, title, option') !== null) continue;
      if (!parent.checkVisibility()) continue;
      const matrix = parent instanceof SVGGraphicsElement ? parent.getScreenCTM() : null;
      // A zone's name is turned by a right angle.
      const scale = matrix === null ? 1 : Math.hypot(matrix.a, matrix.b);
      const size = parseFloat(getComputedStyle(parent).fontSize) * scale;
      texts.push({ text, size, isOnStage: parent.closest('svg.stage') !== null });
    }
    return texts;
  });
}

/** The stage is scaled as a whole, and its smallest words have 11 px. All other text has 13 px. */
async function smallTexts(page: Page): Promise<readonly string[]> {
  const texts = await visibleTexts(page);
  expect(texts.length).toBeGreaterThan(20);
  return texts
    .filter(({ size, isOnStage }) => size < (isOnStage ? 10.99 : 12.99))
    .map(({ text, size }) => `${size} px: ${text}`);
}

test('a lesson, its panels and its dialogs are readable, and axe finds nothing', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/leader-crash/36');
  await simulator.tab('Why');
  expect(await violationsInBothThemes(page), 'lesson').toEqual([]);
  for (const parts of [
    ['Events', 'Upcoming', 'Invariants'],
    ['All metrics', 'Client view'],
  ]) {
    for (const part of parts) await simulator.tab(part);
    expect(await violationsInBothThemes(page, INSPECTOR), parts.join()).toEqual([]);
    expect(await smallTexts(page), parts.join()).toEqual([]);
    const overflow = await page
      .getByRole('tabpanel')
      .evaluate((panel) => panel.scrollWidth - panel.clientWidth);
    expect(overflow, parts.join()).toBe(0);
  }
  await test.step('forced colours tell the open tab apart', async () => {
    await page.emulateMedia({ forcedColors: 'active' });
    await page.mouse.move(0, 0);
    const underlined = await page
      .getByRole('tab')
      .evaluateAll((tabs) =>
        tabs
          .filter((tab) => getComputedStyle(tab, '::after').borderBottomWidth !== '0px')
          .map((tab) => tab.ariaSelected),
      );
    expect(underlined).toEqual(['true']);
    await page.emulateMedia({ forcedColors: null });
  });
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByRole('button', { name: 'produce', exact: true }).click();
  expect(await violationsInBothThemes(page, DIALOG), 'command').toEqual([]);
  await page.keyboard.press('Escape');
  await simulator.more('Keyboard shortcuts');
  await expect(page.getByTestId('marks')).toBeVisible();
  expect(await violations(page, DIALOG), 'keys and legend').toEqual([]);
});

test('a phone has large targets, and axe finds nothing at a violated invariant', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/minikafka/acked-and-lost');
  await simulator.press('End');
  await expect(page.getByTestId('caption-alert')).toBeVisible();
  expect(await violationsInBothThemes(page)).toEqual([]);

  await test.step('every control is at least 44 px high', async () => {
    await simulator.open(`${EXPERIMENT}/refuse`);
    const small = await simulator.page.locator('button:visible').evaluateAll((buttons) =>
      buttons
        .map((button) => ({ box: button.getBoundingClientRect(), text: button.textContent.trim() }))
        .filter(({ box }) => box.height < 43.5)
        .map(({ box, text }) => `${text} ${box.height}`),
    );
    expect(small).toEqual([]);
  });

  await test.step('the marks of the stage are large enough for a finger', async () => {
    await simulator.open('#/kafka/slow-follower/38');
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
    // Click just above the high watermark's flag.
    const flag = simulator.stage.getByRole('button', { name: /^High watermark/ });
    const box = await flag.boundingBox();
    await simulator.page.mouse.click((box?.x ?? 0) + 22, (box?.y ?? 0) - 5);
    await expect(flag).toHaveAttribute('aria-pressed', 'true');
  });
});
