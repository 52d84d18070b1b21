import type { Page } from '@playwright/test';
import { expect, test } from './simulator-page';

const LESSON = '#/kafka/slow-follower';
const WINDOW = { width: 1366, height: 768 };

test.use({ viewport: WINDOW });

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

test('a lesson is calm and readable', async ({ simulator, page }) => {
  await test.step('a lesson has few controls, readable type and a large stage', async () => {
    // The step at which the lesson opens, its start, a question, and an AlterPartition in flight.
    for (const place of ['', '/0', '/before', '/proposed']) {
      await simulator.open(`${LESSON}${place}`);
      const controls = await page
        .locator('a[href], button, input, select, summary, [role="button"], [role="slider"]')
        .filter({ visible: true })
        .evaluateAll(
          (all) =>
            all.filter((control) => control.closest('svg, [data-testid="story-line"]') === null)
              .length,
        );
      const stage = await simulator.stage.boundingBox();
      const share = ((stage?.width ?? 0) * (stage?.height ?? 0)) / (WINDOW.width * WINDOW.height);
      const description = `${controls} controls, stage ${share.toFixed(2)}`;
      test.info().annotations.push({ type: `${LESSON}${place}`, description });
      expect.soft(controls, place).toBeLessThanOrEqual(25);
      expect.soft(await smallTexts(page), place).toEqual([]);
      expect.soft(share, place).toBeGreaterThanOrEqual(0.6);
    }
  });

  await test.step('every caption of a lesson is whole, and the stage never moves', async () => {
    await simulator.open(`${LESSON}/0`);
    const stage = await simulator.stage.boundingBox();
    const last = Number(await simulator.timeline.getAttribute('aria-valuemax'));
    while ((await simulator.frame()) < last) {
      await simulator.press('PageDown');
      await expect(simulator.caption).toBeInViewport({ ratio: 0.99 });
      expect(await simulator.stage.boundingBox()).toEqual(stage);
    }
  });

  await test.step('Back returns from Learn to the same frame, also after another scenario', async () => {
    await simulator.open(`${LESSON}/38`);
    await simulator.press('ArrowRight');
    const learn = await simulator.openLearn();
    await (await simulator.learnRow('dead-follower')).click();
    await expect(simulator.title).toContainText('removes a crashed follower');
    await page.goBack();
    await expect(page.getByTestId('reference')).toBeVisible();
    await page.goBack();
    await expect(learn).toBeVisible();
    await page.goBack();
    await expect(simulator.title).toContainText('A lagging follower is removed');
    await expect.poll(() => simulator.frame()).toBe(39);
  });

  await test.step('no panel, view or page has type under 13 px', async () => {
    await simulator.open(`${LESSON}/38`);
    await simulator.tab('Why');
    for (const name of await page.getByRole('tab').allInnerTexts()) {
      await simulator.tab(name);
      expect.soft(await smallTexts(page), name).toEqual([]);
    }
    for (const [hash, part] of [
      [`${LESSON}/38?view=space-time`, 'svg.space-time'],
      ['#/library', 'main h2'],
      ['#/teach', 'main h2'],
      ['#/kips', 'main a'],
      ['#/questions', 'main a'],
      ['#/fidelity', 'main a'],
      ['#/rules', 'main h2'],
    ] as const) {
      await simulator.open(hash);
      await expect(page.locator(part).first()).toBeVisible();
      expect.soft(await smallTexts(page), hash).toEqual([]);
    }
  });
});
