import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { tarOf, zipOf } from '#tools/logs/bytes/testing/archives';
import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { paste } from './paste';
import { expect, test } from './simulator-page';

const SAMPLES = 'src/tools/logs/samples';
const sample = (name: string) => readFileSync(`${SAMPLES}/pasted/${name}.txt`, 'utf8');

async function read(page: Page, text: string) {
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: 'Read', exact: true }).click();
}

test('a pasted incident is explained step by step, on a desktop and on a phone', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/logs');
  await read(page, sample('log-csv-newest-first'));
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

  await page.getByRole('link', { name: /^Lesson/ }).click();
  await expect(simulator.title).toContainText('A follower falls out of the ISR');
  await page.goBack();
  await expect(simulator.caption).toContainText('The leader removes brokers 7 and 8');

  await page.getByRole('button', { name: 'Share' }).click();
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();

  await page.setViewportSize({ width: 390, height: 844 });
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(
    0,
  );
  expect(await violations(page), 'phone').toEqual([]);

  // The logs are never stored.
  await simulator.open('#/logs');
  await page.reload();
  await expect(page.getByRole('textbox')).toHaveValue('');
  await read(page, 'hello');
  // The lesson's run reopens in the background, and its progress is an alert too.
  await expect(page.getByRole('alert').filter({ hasText: 'Not recognized: 1' })).toBeVisible();
  expect(await violationsInBothThemes(page), 'no log').toEqual([]);
});

test('describe output pasted on another page gets advice, and more can be added', async ({
  simulator,
  page,
}) => {
  await simulator.open('');
  await paste(page.locator('body'), sample('describe-zookeeper-no-leader'));
  await expect(page.getByRole('heading', { level: 1 })).toContainText('offline');
  await page.getByRole('button', { name: /^Broker 1001/ }).click();
  await expect(page.getByTestId('stop-result')).toContainText('Not safe');
  await page.getByText('Next step').first().click();
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.getByRole('button', { name: 'Add more logs' }).click();
  await page.getByTestId('log-files').setInputFiles([
    {
      name: 'server.log.gz',
      mimeType: 'application/gzip',
      buffer: gzipSync(sample('log-3.6-unclean-election')),
    },
    { name: '0.index', mimeType: 'application/octet-stream', buffer: Buffer.alloc(4096) },
  ]);
  await page.getByRole('button', { name: 'All 5 partitions' }).click();
  const links = page.getByTestId('partitions').getByRole('link');
  await expect(links.first()).toHaveText('sensor.temp-0');
  await expect(page.getByTestId('read-counts')).toContainText('1 file was skipped');
  await page.getByRole('searchbox').fill('parcels 2');
  await expect(links).toHaveText(['parcels-2']);
  expect(await violations(page)).toEqual([]);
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
});

test('50,000 partitions are listed a page at a time, and can be searched', async ({
  simulator,
  page,
}) => {
  const rows = Array.from({ length: 50_000 }, (_, index) => {
    const isr = index === 31_234 ? '1' : '1,2,3';
    return `Topic: t${Math.floor(index / 100)} Partition: ${index % 100} Leader: 1 Replicas: 1,2,3 Isr: ${isr}`;
  });
  await simulator.open('#/logs');
  await page.getByTestId('log-files').setInputFiles({
    name: 'all.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(rows.join('\n')),
  });
  await page.getByRole('button', { name: 'All 50,000 partitions' }).click();
  const links = page.getByTestId('partitions').getByRole('link');
  await expect(links).toHaveCount(50);
  await expect(links.first()).toHaveText('t312-34');
  await page.getByRole('button', { name: 'Show more' }).click();
  await expect(links).toHaveCount(100);
  await page.getByRole('searchbox').fill('t499-99');
  await expect(links).toHaveText(['t499-99']);
});

test('the views of a cluster are accessible, and fit a phone', async ({ simulator, page }) => {
  await simulator.open('#/logs/cluster-example');
  await page.getByRole('button', { name: 'Zone a' }).click();
  await page.getByTestId('episodes').locator('summary').first().click();
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 844 });
    for (const name of ['Story', 'Brokers', 'Restart plan']) {
      await page.getByRole('button', { name, exact: true }).click();
      expect(await violationsInBothThemes(page), name).toEqual([]);
      const main = page.getByRole('main');
      expect(await main.evaluate((each) => each.scrollWidth - each.clientWidth), name).toBe(0);
    }
  }
});

test('a folder of logs opens', async ({ simulator, page, browserName }) => {
  await simulator.open('#/logs');
  await page.getByTestId('log-folder').setInputFiles(`${SAMPLES}/clusters/leader-crash`);
  await expect(page.getByTestId('findings')).toContainText('broker 1 → 2 → 1');
});

test('a later log line takes a yes back, although the line is not recognized', async ({
  simulator,
  page,
}) => {
  const row = (id: number) =>
    `\tTopic: t\tPartition: ${id}\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n`;
  const header =
    'Topic: t\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2';
  await simulator.open('#/logs');
  await read(page, `2025-03-04 10:00:00\n${header}\n${row(0)}${row(1)}`);
  const advice = page.getByTestId('broker-tiles');
  await expect(advice).toContainText('Safe');
  await page.getByRole('button', { name: 'Add more logs' }).click();
  await read(page, '[2025-03-04 10:05:00,000] ERROR Out of memory (kafka.Kafka$)');
  await expect(advice).not.toContainText('Safe');
});
