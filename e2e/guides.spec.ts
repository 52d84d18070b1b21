import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { exampleIn, inGuides } from '#testing/guides';
import { TEST_MS } from '#testing/time-limits';
import { START } from './start-command';
import { expect, test } from './simulator-page';

/** `ID` stands for something of the reader's. */
const articles = inGuides(/(?<=`)(?:learn|messages)\/[^`]*/g).filter((url) => !url.includes('/ID'));

test('every article that the guides show exists, and has the part that its URL names', () => {
  expect(articles).toContain('learn/invent/#majority');
  for (const url of articles) {
    const [path = '', name = ''] = url.split('#');
    const html = readFileSync(`dist/${path}index.html`, 'utf8');
    // A script reads a position or a design, which therefore has no element.
    if (!/^(\d*|try|design-.*)$/.test(name)) expect(html.includes(` id="${name}"`), url).toBe(true);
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
    await expect.poll(() => output, { timeout: TEST_MS }).toMatch(/http:\S+\s/);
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
