import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { tarOf, zipOf } from '#tools/logs/bytes/testing/archives';
import { TEST_MS } from '#testing/time-limits';
import { violations, violationsInBothThemes } from './axe';
import { paste } from './paste';
import { expect, test } from './simulator-page';

const SAMPLES = 'src/tools/logs/samples';
const sample = (name: string) => readFileSync(`${SAMPLES}/pasted/${name}.txt`, 'utf8');

test('a pasted incident is explained step by step, on a desktop and on a phone', async ({
  simulator,
  page,
}) => {
  await simulator.open('');
  await paste(page.locator('body'), sample('log-csv-newest-first'));
  await expect(page.getByRole('heading', { name: 'emails-3' })).toBeFocused();
  await expect(page.getByTestId('findings')).toContainText(
    'below min.insync.replicas for about 46 s',
  );

  await page.keyboard.press('ArrowRight');
  await expect(simulator.caption).toContainText('The leader removes brokers 7 and 8 from the ISR.');
  await expect(simulator.stage.locator('svg.stage')).toHaveAccessibleName(/ISR: 6\./);
  await expect(page.getByTestId('source-line').first()).toContainText(
    /Pasted text, line 5.*Shrinking ISR/s,
  );
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.setViewportSize({ width: 390, height: 844 });
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(
    0,
  );
});

test('zip and tar files are unpacked in the worker, and a truncated one is reported', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/logs');
  const members = (name: string) => [{ name: 'a.txt', data: sample(name) }];
  const zip = zipOf(members('describe-zookeeper-no-leader'));
  const files = {
    'a.zip': zip,
    'b.tgz': gzipSync(tarOf(members('log-3.6-unclean-election'))),
    'c.zip': zip.subarray(0, -30),
  };
  await page
    .getByTestId('log-files')
    .setInputFiles(Object.entries(files).map(([name, buffer]) => ({ name, mimeType: '', buffer })));
  await expect(page.getByRole('button', { name: 'All 5 partitions' })).toBeVisible();
  await expect(page.getByTestId('read-counts')).toContainText('1 file was skipped');
  await expect(page.getByTestId('read-counts')).toContainText('c.zip is incomplete or damaged');
  await page.getByRole('button', { name: 'All 5 partitions' }).click();
  await expect(page.getByTestId('partitions')).toContainText('sensor.temp-0');
  expect(await violations(page)).toEqual([]);
});

test('the views of a cluster are accessible, and fit a phone', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/logs/cluster-example');
  await page.getByRole('button', { name: 'Zone a' }).click();
  for (const name of ['Story', 'Brokers', 'Restart plan']) {
    await page.getByRole('button', { name, exact: true }).click();
    expect(await violations(page, { within: 'main' }), name).toEqual([]);
    const main = page.getByRole('main');
    expect(await main.evaluate((each) => each.scrollWidth - each.clientWidth), name).toBe(0);
  }
});

test('a folder of logs opens', async ({ simulator, page }) => {
  await simulator.open('#/logs');
  await page.getByTestId('log-folder').setInputFiles(`${SAMPLES}/clusters/leader-crash`);
  await expect(page.getByTestId('findings')).toContainText('broker 1 → 2 → 1');
});

test('a long search for a reproduction can be cancelled', async ({ simulator, page }) => {
  const rows = Array.from(
    { length: 500 },
    (_, index) =>
      `Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: ${index % 2 ? '1,2' : '1,2,3'}`,
  );
  await simulator.open('#/logs');
  await paste(page.locator('body'), rows.join('\n'));
  const start = page.getByRole('button', { name: 'Reproduce in the sandbox' });
  await start.click({ timeout: TEST_MS });
  const reproduce = page.getByTestId('reproduce');
  await expect(reproduce.getByRole('progressbar')).toBeVisible();
  await reproduce.getByRole('button', { name: 'Cancel' }).press('Enter');
  await expect(start).toBeFocused();
  await expect
    .poll(() => page.workers().filter((worker) => worker.url().includes('reproduce')))
    .toEqual([]);
});
