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
  await simulator.open();
  await page.getByLabel('Open a run file').setInputFiles({
    name: 'long.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(run)),
  });
  await expect(simulator.title).toHaveText('Long', { timeout: 20_000 });
  await simulator.timeline.click({ position: { x: 500, y: 20 } });
  await simulator.idle();
  const beside = page.getByRole('group', { name: 'Tracks' }).locator('.value.high');
  // A whole round of requests and fetches: the high watermark moves once.
  for (let step = 0; step < 12; step += 1) {
    await simulator.press('ArrowLeft');
    await expect(simulator.stage.getByRole('button', { name: /^High watermark/ })).toHaveText(
      `HW ${(await beside.textContent()) ?? ''}`,
    );
  }
});

test('the panels catch up with a playhead that is dragged and then held still', async ({
  page,
  simulator,
}) => {
  await simulator.open('#/kafka/slow-follower/0');
  await simulator.timeline.hover({ position: { x: 20, y: 20 } });
  await page.mouse.down();
  await page.mouse.move(900, 600, { steps: 30 });
  await simulator.idle();
  const frame = Number(await simulator.timeline.getAttribute('aria-valuenow'));
  expect(frame).toBeGreaterThan(5);
  await expect(page.getByTestId('spoken')).toContainText(new RegExp(`Frame ${frame}\\b`));
  const why = (await page.getByTestId('why').textContent()) ?? '';
  await page.mouse.up();
  await page.reload();
  await expect(page.getByTestId('why')).toHaveText(why);
});
