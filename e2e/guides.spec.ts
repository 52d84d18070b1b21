import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { exampleIn, inGuides } from '#testing/guides';
import { START } from './start-command';
import { expect, test } from './simulator-page';

/** `ID` stands for something of the reader's. */
const articles = inGuides(/(?<=`)(?:learn|messages)\/[^`]*/g).filter((url) => !url.includes('/ID'));
const embeds = inGuides(/\?embed=1[^\s"`]*#\/[^\s"`]+/g).filter((url) => !url.includes('/ID'));

test('every article that the guides show opens at what its URL names', async ({ page }) => {
  expect(articles).toContain('learn/invent/#majority');
  for (const url of articles) {
    await page.goto('about:blank');
    await page.goto(url);
    const [, name] = url.split('#');
    if (name === undefined) await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    else if (name.startsWith('design-'))
      await expect(page.locator('[name="design-acks"]:checked')).toHaveValue(
        name.split('-')[2] ?? '',
      );
    else if (/^(\d+|try)$/.test(name)) await expect(page).toHaveURL(new RegExp(`#/.*/${name}`));
    else await expect(page.locator(':target'), url).toBeVisible();
  }
});

test('every embed that the guides show opens without a problem', async ({ page }) => {
  expect(embeds).not.toEqual([]);
  for (const url of embeds) {
    await page.goto(url.replaceAll('&amp;', '&'));
    await expect(page.getByTestId('stage'), url).toBeVisible();
    await expect(page.getByRole('alert').filter({ hasText: /./ }), url).toHaveCount(0);
  }
});

test('npm start -- failover.md shows the guide’s lesson', async ({ page }, info) => {
  expect(inGuides(/npm start -- failover\.md/g)).toHaveLength(1);
  const path = info.outputPath('failover.md');
  writeFileSync(path, exampleIn('write-a-lesson', /````markdown\n(.*?)````/s));
  const env = { ...process.env, PORT: '0' };
  const server = spawn(process.execPath, [...START, path], { env });
  let output = '';
  server.stdout.on('data', (data: Buffer) => (output += data.toString()));
  try {
    await expect.poll(() => output).toMatch(/http:\S+\s/);
    await page.goto(/http:\S+/.exec(output)?.[0] ?? '');
    await expect(page.getByTestId('stage')).toBeVisible();
    await expect(page.locator('body')).toContainText('One write');
    await expect(page.getByTestId('lesson-file')).toBeHidden();
  } finally {
    // The page would log its failed requests.
    await page.close();
    server.kill();
  }
});
