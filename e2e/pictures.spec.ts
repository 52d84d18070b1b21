import { readFile } from 'node:fs/promises';
import { PNG } from 'pngjs';
import { violations } from './axe';
import { savedFile } from './saved-file';
import { openHandout } from './open-handout';
import { expect, test } from './simulator-page';

test('a frame is downloaded and copied as PNG, and saved as SVG', async ({ simulator, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await simulator.open('#/kafka/dead-follower/20');
  await simulator.press('i');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download PNG' }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('dead-follower-20.png');
  const { width, height, data } = PNG.sync.read(await readFile(await download.path()));
  expect([width, height]).toEqual([2560, 1440]);
  expect(data.at(-1), 'The drawing reaches the far corner.').toBe(255);
  const colours = new Set(new Uint32Array(new Uint8Array(data).buffer));
  // The ISR's edge, #1db584, shows that the theme's colours reached the picture.
  expect(colours.has(0xff84b51d)).toBe(true);

  await page.getByRole('button', { name: 'Copy PNG' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('Copied');
  const types = await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types);
  expect(types).toEqual(['image/png']);

  const dialog = page.getByRole('dialog');
  const svg = () =>
    savedFile(page, () => dialog.getByRole('button', { name: 'Download SVG' }).click());
  const source = await svg();
  expect(source).not.toMatch(/var\(|foreignObject|class=/);
  const fonts = source.match(/@font-face[^}]*/g) ?? [];
  expect(fonts.length).toBeGreaterThan(0);
  expect(fonts.length, 'Each font is embedded once.').toBe(new Set(fonts).size);
  const headline = await simulator.captionText.locator('h2').innerText();
  const words = (text: string) => text.replace(/<[^>]*>|\s/g, '');
  expect(words(source)).toContain(words(headline));
  await dialog.getByLabel('Caption').uncheck();
  expect(words(await svg())).not.toContain(words(headline));
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
});

test('a comparison becomes a picture of both runs', async ({ simulator, page }) => {
  await simulator.open('#/compare/acks-0~acks=all');
  await page.getByRole('button', { name: 'Export' }).click();
  await page.getByRole('radio', { name: 'Picture' }).check();
  const dialog = page.getByRole('dialog');
  const download = () =>
    savedFile(page, () => dialog.getByRole('button', { name: 'Download SVG' }).click());
  const step = dialog.getByRole('combobox', { name: 'Step' });
  await expect(step.locator('option:checked')).toContainText('The write of “a” gets no response');
  await step.press('End');
  const outcome = await download();
  expect(outcome.match(/>\s*Broker 1\s*</g)).toHaveLength(2);
  expect(outcome).toMatch(/>\s*acks=all\s*</);
  expect(outcome).toContain('2 records lost');
  expect(outcome).not.toMatch(/var\(|foreignObject|class=/);
  await step.selectOption({ index: 0 });
  expect(await download()).not.toContain('lost');
});

test('a handout has a figure for each step, and prints its questions without their answers', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/dead-follower/0');
  await simulator.press('i');
  await openHandout(page);
  await expect(page.locator('article')).toHaveAttribute('aria-busy', 'false');
  const drawings = await page.locator('figure svg.stage').allTextContents();
  expect(drawings.length).toBeGreaterThan(2);
  await expect(page.locator('figure h3')).toHaveText(
    drawings.map((_, index) => new RegExp(`^${index + 1}\\. `)),
  );
  expect(drawings.at(-1)).not.toBe(drawings[0]);
  expect(await violations(page, { within: 'main' })).toEqual([]);

  await expect(page.locator('figcaption b')).not.toHaveCount(0);
  await page.getByLabel('Include the answers').uncheck();
  await expect(page.locator('figcaption b')).toHaveCount(0);
  const questions = page.getByTestId('handout-question');
  await expect(page.locator('figure').or(questions)).toHaveCount(drawings.length);
  await expect(questions.first()).toHaveCSS('break-after', 'page');
  await expect(page.getByRole('note').first()).toContainText('only on this computer');
  const links = page.getByTestId('handout-links');
  await expect(links.getByRole('link')).toHaveAttribute('href', /#\/kafka\/dead-follower$/);
  await expect(links.locator('svg')).toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expect(links).toBeHidden();
});
