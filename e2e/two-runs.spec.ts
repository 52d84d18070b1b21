import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, preview, type PreviewServer } from 'vite';
import { test } from './simulator-page';

// The tests share one build of the page in two-runs/, which is not part of dist.
test.describe.configure({ mode: 'default' });

let outDir: string;
let server: PreviewServer;

test.beforeAll(async () => {
  outDir = mkdtempSync(join(tmpdir(), 'isrscope-two-runs-'));
  const config = { configFile: false, root: resolve('e2e/two-runs'), logLevel: 'error' } as const;
  await build({
    ...config,
    plugins: [svelte({ configFile: resolve('svelte.config.js') })],
    worker: { format: 'es' },
    build: { outDir, emptyOutDir: true, minify: false, reportCompressedSize: false },
  });
  server = await preview({ ...config, build: { outDir }, preview: { host: '127.0.0.1', port: 0 } });
});

test.afterAll(async () => {
  await server.close();
  rmSync(outDir, { recursive: true });
});

async function openRuns(page: Page, first: string, second: string): Promise<[Locator, Locator]> {
  await page.goto(`${server.resolvedUrls?.local[0] ?? ''}?run=${first}&run=${second}`);
  const runs = page.getByTestId('run');
  await expect(runs.locator('svg.stage:has([role="button"])')).toHaveCount(2);
  return [runs.nth(0), runs.nth(1)];
}

const playhead = (run: Locator): Locator => run.getByRole('slider').last();
const drawing = (run: Locator): Promise<string> => run.locator('svg.stage').innerHTML();

test('two runs of different models share a worker and are driven independently', async ({
  simulator: { page },
}) => {
  const [mini, kafka] = await openRuns(page, 'shrink-recover-fence', 'slow-follower');
  expect(page.workers()).toHaveLength(1);
  const [miniAtStart, kafkaAtStart] = [await drawing(mini), await drawing(kafka)];

  await mini.getByRole('button', { name: 'Next frame' }).click({ clickCount: 3 });
  await expect(playhead(mini)).toHaveAttribute('aria-valuenow', '3');
  await expect(playhead(kafka)).toHaveAttribute('aria-valuenow', '0');
  const miniMoved = await drawing(mini);
  expect(miniMoved).not.toBe(miniAtStart);
  expect(await drawing(kafka)).toBe(kafkaAtStart);

  await kafka.getByRole('button', { name: 'Next frame' }).click();
  await expect(playhead(kafka)).toHaveAttribute('aria-valuenow', '1');
  await kafka
    .getByRole('button', { name: /^Broker 1/i })
    .first()
    .press('Enter');
  await expect(kafka).toHaveAttribute('data-selected', 'broker');
  await expect(mini).toHaveAttribute('data-selected', 'frame');
  await expect(playhead(mini)).toHaveAttribute('aria-valuenow', '3');
  expect(await drawing(mini)).toBe(miniMoved);
});

test('a command branches only the run that received it', async ({ simulator: { page } }) => {
  const [first, second] = await openRuns(page, 'slow-follower', 'slow-follower');
  const runId = (await first.getAttribute('data-run')) ?? '';
  const before = await drawing(first);

  await second.getByRole('button', { name: 'Produce', exact: true }).click();
  await expect(second).not.toHaveAttribute('data-run', runId);
  await expect(first).toHaveAttribute('data-run', runId);
  expect(await drawing(first)).toBe(before);
});

test('each run has its own element ids and refers only to those', async ({
  simulator: { page },
}) => {
  const runs = await openRuns(page, 'a-pause', 'a-pause');
  const ids = await page.locator('[id]').evaluateAll((nodes) => nodes.map(({ id }) => id));
  expect(ids).toEqual([...new Set(ids)]);

  for (const run of runs) {
    // At frame 2 the first record is not committed yet, so its cell refers to a hatch pattern.
    await run.getByRole('button', { name: 'Next frame' }).click({ clickCount: 2 });
    await expect(playhead(run)).toHaveAttribute('aria-valuenow', '2');
    const html = await run.innerHTML();
    const references = [...html.matchAll(/(?:url\(#|aria-(?:controls|\w+by)=")([^")]+)/g)];
    expect(references.length).toBeGreaterThan(0);
    expect(references.filter(([, id = '']) => !html.includes(` id="${id}"`))).toEqual([]);
  }
});
