import type { Locator, Page } from '@playwright/test';
import { boxOf } from './box-of';
import { expect, test } from './simulator-page';

const timelineOf = (page: Page): Locator => page.locator('[data-timeline]');

/** The labels that are cut, leave the timeline, overlap another label or have type under 13 px. */
async function unreadableLabels(page: Page): Promise<string[]> {
  return await timelineOf(page).evaluate((timeline) => {
    const labels = [...timeline.querySelectorAll('.name, .label, .step')].flatMap((element) => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const box = range.getBoundingClientRect();
      return box.width === 0 ? [] : [{ element, box }];
    });
    if (labels.length === 0) throw new Error('the timeline has no labels');
    const intersect = (one: DOMRect, other: DOMRect): boolean =>
      Math.min(one.right, other.right) - Math.max(one.left, other.left) > 0 &&
      Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 2;
    return labels
      .filter(({ element, box }) => {
        const room = (element.closest('.period') ?? timeline).getBoundingClientRect();
        return (
          box.left < room.left ||
          box.right > room.right ||
          element.textContent.includes('…') ||
          parseFloat(getComputedStyle(element).fontSize) < 13 ||
          labels.some((other) => other.element !== element && intersect(box, other.box))
        );
      })
      .map(({ element }) => element.textContent);
  });
}

test('the playhead and the focus ring cross no words', async ({ simulator, page, browserName }) => {
  test.skip(
    browserName === 'firefox',
    'a screenshot adds a style, which the page’s policy rejects',
  );
  await simulator.open('#/kafka/frozen-leader/0');
  await simulator.press('End');
  const label = page.getByTestId('timeline-step').first();
  const inBands = ['leader, epoch 0', 'paused'].map((words) =>
    timelineOf(page).getByText(words).first(),
  );
  for (const words of [label, ...inBands]) {
    const { x, y, width } = await boxOf(words);
    const clip = { x, y: y + 3, width: Math.min(width, 40), height: 6 };
    const clear = await page.screenshot({ clip });
    if (words === label) await simulator.timeline.focus();
    else await page.mouse.click(x + 15, y + 5);
    expect(clear.equals(await page.screenshot({ clip })), await words.innerText()).toBe(true);
    await simulator.press('End');
    await simulator.timeline.blur();
  }
});

test('the timeline is readable and leads to every step @rest', async ({ simulator, page }) => {
  await test.step('a step is reached by its label, or by its tick if the label has no room', async () => {
    const { timeline } = simulator;
    await simulator.open('#/kafka/slow-follower/proposed');
    const frame = await simulator.frame();
    await expect(timeline).toHaveAttribute(
      'aria-valuetext',
      /, step Leader proposes ISR \{1, 2\}$/,
    );
    const { x } = await boxOf(page.locator('[data-playhead]'));
    await simulator.press('End');
    const steps = page.getByTestId('timeline-step');
    await expect(steps.filter({ hasText: 'Leader proposes ISR {1, 2}' })).toHaveCount(0);
    const box = await boxOf(timeline);

    await page.mouse.move(x, box.bottom - 29);
    await expect(page.getByTestId('timeline-tooltip')).toHaveText(
      `Leader proposes ISR {1, 2} (frame ${frame})`,
    );
    await page.mouse.click(x, box.bottom - 29);
    await expect(timeline).toHaveAttribute('aria-valuenow', String(frame));
    const label = await boxOf(steps.filter({ hasText: 'Leader appends “b”' }));
    await page.mouse.click(label.x + 50, label.y + 8);
    await expect(timeline).toHaveAttribute('aria-valuetext', /, step Leader appends “b”$/);
  });

  await test.step('the timeline is slim and has three controls', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await simulator.open('#/kafka/slow-follower/0');
    const timeline = timelineOf(page);
    await expect(page.getByTestId('clock')).toHaveText('0.000 s');
    for (const key of ['Home', 'End']) {
      await simulator.press(key);
      expect((await boxOf(timeline)).height).toBeLessThanOrEqual(105);
      await expect(timeline.locator('button, select, [tabindex]')).toHaveCount(3);
    }
    await expect(page.getByTestId('clock')).toHaveText('33.060 s');
  });

  await test.step('every label is whole and readable, from a desktop to a phone', async () => {
    for (const scenario of ['slow-follower', 'frozen-leader']) {
      await simulator.open(`#/kafka/${scenario}/0`);
      await simulator.press('End');
      for (const width of [1366, 768, 390]) {
        await page.setViewportSize({ width, height: 768 });
        await expect.poll(() => unreadableLabels(page)).toEqual([]);
      }
    }
  });

  await test.step('nothing that answers an open question is shown, from frame 0 on', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await simulator.open('#/minikafka/shrink-recover-fence/shrink');
    const { x: answerX } = await boxOf(page.locator('[data-playhead]'));
    await page.goto('about:blank');
    await simulator.open('#/minikafka/shrink-recover-fence/0');
    const outOfSync = timelineOf(page).getByRole('img', { name: /out of sync/ });
    const marks = timelineOf(page).locator('[data-mark="isrShrank"]');
    await expect(page.getByTestId('timeline-hidden')).toBeVisible();
    await expect(
      page
        .getByTestId('timeline-step')
        .filter({ hasText: /Step \d/ })
        .first(),
    ).toBeVisible();
    const nameOfAnswer = async () => {
      await page.mouse.move(0, 0);
      await page.mouse.move(answerX, (await boxOf(simulator.timeline)).bottom - 29);
      return page.getByTestId('timeline-tooltip').innerText();
    };
    expect(await nameOfAnswer()).toMatch(/^Step \d/);
    const whileOpen = await marks.count();
    await expect(outOfSync).toHaveCount(0);
    while (!(await page.locator('.choices').isVisible())) await simulator.press('Shift+ArrowRight');
    await expect(outOfSync).toHaveCount(0);
    await page.locator('.choices').getByRole('button').first().click();
    await expect(marks).toHaveCount(whileOpen + 1);
    expect(await nameOfAnswer()).toContain('Broker 2 leaves the ISR');
    await simulator.press('Home');
    await expect(outOfSync).toBeVisible();
  });
});
