import { expect } from '@playwright/test';
import { MINIKAFKA_LOAD } from '../src/bench/long-run';
import { test } from './simulator-page';

test('in a run with more frames than pixels, timeline and stage name the same numbers', async ({
  page,
  simulator,
}) => {
  const { modelId, config, command } = MINIKAFKA_LOAD;
  const commands = Array.from({ length: 8_000 }, (_, index) => command(index));
  const run = {
    format: 'isrscope-run/1',
    title: 'Long',
    modelId,
    scenarioId: null,
    config,
    commands,
  };
  await page.addInitScript(() => {
    if (origin !== 'null') localStorage.setItem('isrscope.detail', 'internals');
  });
  await simulator.open();
  await simulator.showDetail('Internals');
  await simulator.library();
  await page.getByLabel('Open a file').setInputFiles({
    name: 'long.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(run)),
  });
  await expect(simulator.title).toHaveText('Long', { timeout: 20_000 });
  await simulator.timeline.click({ position: { x: 500, y: 20 } });
  await simulator.idle();
  const beside = page.getByTestId('timeline-watermark');
  // A whole round of requests and fetches: the high watermark moves once.
  for (let step = 0; step < 12; step += 1) {
    await simulator.press('ArrowLeft');
    const offset = (await beside.innerText()).replace('HW ', '');
    await expect(simulator.stage.getByTestId('high-watermark')).toHaveAccessibleName(
      new RegExp(`^High watermark ${offset}:`),
    );
  }
});

test('the sentence follows a dragged playhead, and is announced on release', async ({
  page,
  simulator,
}) => {
  await simulator.enableAnimation();
  const spoken = page.getByTestId('spoken');
  const dragTo = async (x: number): Promise<void> => {
    const from = await simulator.frame();
    await page.mouse.move(x, 650);
    await expect.poll(() => simulator.frame()).toBeGreaterThan(from);
  };
  await simulator.open('#/kafka/slow-follower/0');
  await simulator.tab('Why');
  await simulator.timeline.hover({ position: { x: 3, y: 20 } });
  const first = await simulator.sentence.innerText();
  await page.mouse.down();
  await dragTo(500);
  await expect(simulator.sentence).not.toHaveText(first);
  const held = `Frame ${await simulator.frame()}. ${await simulator.sentence.innerText()}`;
  await dragTo(900);
  await page.mouse.up();
  await expect(spoken).toContainText(`Frame ${await simulator.frame()}. `);
  // The sentence shown during the drag belonged to that frame.
  await page.mouse.click(500, 650);
  await expect(spoken).toContainText(held);
});
