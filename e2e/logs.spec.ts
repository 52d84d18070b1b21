import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { goBack } from './history';
import { savedFile } from './saved-file';
import { expect, FULL, SimulatorPage, test } from './simulator-page';

const SAMPLES = 'src/evidence/samples';
const sample = (name: string) => readFileSync(`${SAMPLES}/pasted/${name}.txt`, 'utf8');

async function read(page: Page, text: string) {
  await page.getByRole('textbox').fill(text);
  await page.getByRole('button', { name: 'Read', exact: true }).click();
}

test('a pasted incident is explained step by step, and shared without its lines', async ({
  simulator,
  page,
  browser,
}) => {
  await simulator.open('#/logs');
  await read(page, sample('log-csv-newest-first'));
  await expect(page.getByRole('heading', { name: 'emails-3' })).toBeFocused();
  await expect(page.getByTestId('findings')).toContainText(
    'below min.insync.replicas for about 46 s',
  );

  await page.keyboard.press('ArrowRight');
  await expect(simulator.caption).toContainText('The leader removes brokers 7 and 8 from the ISR.');
  await expect(simulator.stage.getByTestId('isr-label')).toContainText('ISR): 6');
  await expect(page.getByTestId('source-line').first()).toContainText(
    /Pasted text, line 5.*Shrinking ISR/s,
  );
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.getByRole('link', { name: /^Lesson/ }).click();
  await expect(simulator.title).toContainText('A stalled leader');
  await goBack(page);
  await expect(simulator.caption).toContainText('The leader removes brokers 7 and 8');

  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('checkbox', { name: 'Replace topic names' }).check();
  await page.getByRole('textbox', { name: 'emails' }).fill('hidden');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();

  const empty = await browser.newContext({ serviceWorkers: 'block' });
  const other = new SimulatorPage(await empty.newPage(), '');
  await other.open(link);
  await expect(other.page.getByRole('heading', { name: 'hidden-3' })).toBeFocused();
  await other.page.keyboard.press('End');
  await expect(other.caption).toContainText('Broker 7 rejoins the ISR.');
  await expect(other.page.getByTestId('source-line')).toHaveCount(0);
  await other.page.goto(link.slice(0, -30));
  await expect(other.page.getByRole('alert')).toContainText('incomplete');
  await empty.close();
});

test('describe output pasted on another page gets advice, and more can be added', async ({
  simulator,
  page,
}) => {
  await simulator.open('');
  await page.evaluate((text) => {
    const value = new DataTransfer();
    value.setData('text/plain', text);
    const event = new Event('paste', { bubbles: true });
    document.body.dispatchEvent(Object.defineProperty(event, 'clipboardData', { value }));
  }, sample('describe-zookeeper-no-leader'));
  await expect(page.getByRole('heading', { name: '4 partitions found' })).toBeVisible();
  await expect(page.getByTestId('restart-advice')).toContainText('Broker 1001: No.');

  await page.getByRole('button', { name: 'Add more logs' }).click();
  await page.getByTestId('log-files').setInputFiles([
    {
      name: 'server.log.gz',
      mimeType: 'application/gzip',
      buffer: gzipSync(sample('log-3.6-unclean-election')),
    },
    { name: '0.index', mimeType: 'application/octet-stream', buffer: Buffer.alloc(4096) },
  ]);
  const links = page.getByTestId('partitions').getByRole('link');
  await expect(links.first()).toHaveText('sensor.temp-0');
  await expect(page.getByTestId('read-counts')).toContainText('1 file was skipped');
  await page.getByRole('searchbox').fill('parcels 2');
  await expect(links).toHaveText(['parcels-2']);
  expect(await violations(page)).toEqual([]);
});

test(
  'a fresh output that is added to a log decides the advice',
  FULL,
  async ({ simulator, page }) => {
    await simulator.open('#/logs');
    await read(page, 'Got error produce response on t-0, retrying. Error: NOT_ENOUGH_REPLICAS');
    await expect(page.getByRole('alert')).toContainText('This is a client’s log.');
    await read(
      page,
      '[2025-03-04 10:15:02,123] INFO [Partition t-0 broker=1] ISR updated to 1,2,3  and version updated to 14',
    );
    await page.getByRole('button', { name: 'Add more logs' }).click();
    await read(page, 'Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1');
    await expect(page.getByTestId('restart-advice')).toContainText('Broker 1: No.');
    await expect(page.getByTestId('findings')).toContainText('Either may be newer');
  },
);

test(
  'text that is no log stays in the box, as text, and the commands are shown',
  FULL,
  async ({ simulator, page }) => {
    const text = '<img src=x onerror=alert(1)> hello';
    await simulator.open('#/logs');
    await read(page, text);
    await expect(page.getByRole('alert')).toContainText('Not recognized: 1');
    await expect(page.getByRole('textbox')).toHaveValue(text);
    await expect(page.getByText('kcat -L -b')).toBeVisible();
    expect(await violationsInBothThemes(page)).toEqual([]);

    await read(page, `${text} Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1`);
    await expect(page.getByTestId('source-line')).toContainText(text);
    await page.reload();
    await expect(page.getByRole('textbox')).toHaveValue('');
  },
);

test(
  'the example plays to its end, and its file opens again',
  FULL,
  async ({ simulator, page }) => {
    await simulator.enableAnimation();
    await simulator.open('#/logs');
    await page.getByRole('link', { name: 'Try an example' }).click();
    await expect(simulator.stage).toBeVisible();
    await page.keyboard.press('5');
    await page.keyboard.press('Space');
    await expect(simulator.caption).toContainText('Broker 1 rejoins the ISR.', { timeout: 60_000 });
    await page.getByRole('button', { name: /^All \d+ events/ }).click();
    await page.getByRole('button', { name: /loses its leader/ }).click();
    await expect(simulator.stage.getByTestId('broker-1')).toContainText('Fenced');

    await page.getByRole('button', { name: 'Share' }).click();
    expect(await violations(page)).toEqual([]);
    const saved = await savedFile(page, () =>
      page.getByRole('button', { name: 'Download file' }).click(),
    );
    await page.keyboard.press('Escape');
    await page.getByRole('link', { name: 'Read your own logs' }).click();
    await page.getByTestId('log-files').setInputFiles({
      name: 'incident.json',
      mimeType: 'application/json',
      buffer: Buffer.from(saved),
    });
    await expect(page.getByText('A shared incident')).toBeVisible();
    await expect(page.getByTestId('findings')).toContainText('no leader for about 4.1 s');
  },
);

test(
  'a folder opens on a phone, and is reproduced in the sandbox',
  FULL,
  async ({ simulator, page, browserName }) => {
    test.skip(browserName === 'firefox', 'Playwright cannot choose a folder in it');
    await page.setViewportSize({ width: 390, height: 844 });
    await simulator.open('#/logs');
    await page.getByTestId('log-folder').setInputFiles(`${SAMPLES}/clusters/leader-crash`);
    await expect(page.getByTestId('findings')).toContainText('broker 1 → 2 → 1');
    expect(
      await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth),
    ).toBe(0);
    expect(await violations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Reproduce in the sandbox' }).click();
    await expect(page).toHaveURL(/#\/run\//);
  },
);

test(
  '50,000 partitions are listed a page at a time, and can be searched',
  FULL,
  async ({ simulator, page }) => {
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
    const links = page.getByTestId('partitions').getByRole('link');
    await expect(links).toHaveCount(50, { timeout: 60_000 });
    await expect(links.first()).toHaveText('t312-34');
    await page.getByRole('button', { name: 'Show more' }).click();
    await expect(links).toHaveCount(100);
    await page.getByRole('searchbox').fill('t499-99');
    await expect(links).toHaveText(['t499-99']);
  },
);
