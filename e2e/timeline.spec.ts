import type { Locator, Page } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { expect, test, type SimulatorPage } from './simulator-page';

const timelineOf = (page: Page): Locator => page.locator('[data-timeline]');

/** Opens a sandbox in which the brokers crash and start again in turn. */
async function openCrashes(simulator: SimulatorPage, crashes: number): Promise<void> {
  const commands = Array.from({ length: crashes }, (_, at) => [
    { type: 'crash', node: 1 + (at % 3) },
    { type: 'advanceClock', ms: 15_000 },
    { type: 'start', node: 1 + (at % 3) },
    { type: 'advanceClock', ms: 10_000 },
  ]).flat();
  const run = {
    format: 'isrscope-run/1',
    title: 'Crashes',
    modelId: 'kafka',
    scenarioId: null,
    commands,
  };
  await simulator.open('#/work');
  await simulator.page.getByLabel('Open a file').setInputFiles({
    name: 'run.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(run)),
  });
  await expect(simulator.timeline).toBeVisible();
  await simulator.idle();
}

test('a lesson’s timeline previews its steps, and keeps its height and its answers', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/deposed-leader-is-fenced/0');
  const size = await boxOf(timelineOf(page));
  const { x, y, width } = await boxOf(simulator.timeline);
  const preview = page.getByTestId('timeline-preview');

  await test.step('nothing after an open question is named or drawn', async () => {
    await page.mouse.move(x + 0.9 * width, y + 20);
    await expect(preview).toHaveText('Hidden until the answer is shown');
    await expect(preview.locator('svg')).toHaveCount(0);
    await expect(page.getByTestId('chapter')).toHaveCount(0);
  });

  await test.step('the pointer previews a moment without moving the playhead', async () => {
    await page.mouse.move(x + 40, y + 20);
    await expect(preview).toContainText('Everyone agrees on a leader');
    await expect(preview.locator('[data-key="head 1"]').first()).toBeAttached();
    await expect(preview).toBeInViewport({ ratio: 1 });
    expect(await simulator.frame()).toBe(0);
  });

  await test.step('only the lanes change the height, and no name leaves its block', async () => {
    await simulator.press('End');
    await expect(page.getByTestId('chapter')).not.toHaveCount(0);
    expect(await boxOf(timelineOf(page))).toEqual(size);
    await page.getByRole('button', { name: 'Brokers and faults' }).click();
    await expect(
      timelineOf(page).getByRole('img', { name: /^Broker 1.*thinks it leads/ }),
    ).toBeVisible();
    const overflowing = timelineOf(page)
      .locator('[data-testid="chapter"], .period')
      .evaluateAll((all) =>
        all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent),
      );
    expect(await overflowing).toEqual([]);
    expect(await violationsInBothThemes(page, { within: '[data-timeline]' })).toEqual([]);
  });
});

test('a step of a long run can be hit, and the whole run stays within reach', async ({
  simulator,
  page,
}) => {
  await openCrashes(simulator, 8);
  await simulator.timeline.press('Home');
  await simulator.idle();
  const chapter = page.getByTestId('chapter').nth(2);
  const [name, box] = [await chapter.getAttribute('aria-label'), await boxOf(chapter)];
  await page.mouse.click(box.right - 4, box.y + box.height / 2);
  await expect
    .poll(() => simulator.timeline.getAttribute('aria-valuetext'))
    .toContain(`, step ${name}`);

  const last = Number(await simulator.timeline.getAttribute('aria-valuemax'));
  const { right, y } = await boxOf(page.getByTestId('whole-run'));
  await page.mouse.click(right - 1, y + 7);
  await expect.poll(() => simulator.frame()).toBeGreaterThan(0.9 * last);
  await expect(page.locator('[data-testid="chapter"][aria-current]')).toBeVisible();

  const track = await boxOf(simulator.timeline);
  await page.mouse.move(track.x + 100, track.y + 24);
  await page.mouse.down();
  await page.mouse.move(track.x - 20, track.y + 24, { steps: 3 });
  await expect.poll(() => simulator.frame(), 'a drag beyond the edge').toBeLessThan(0.75 * last);
  await page.mouse.up();
  await simulator.idle();
  const released = await simulator.frame();
  await page.evaluate(async () => {
    for (let paint = 0; paint < 20; paint += 1) await new Promise(requestAnimationFrame);
  });
  expect(await simulator.frame(), 'the release ends the pan').toBe(released);
  await simulator.timeline.press('End');
  await expect(page.locator('[data-testid="chapter"][aria-current]')).toBeInViewport();
});
