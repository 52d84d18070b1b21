import { readFile } from 'node:fs/promises';
import { PNG } from 'pngjs';
import { violations } from './axe';
import { savedFile } from './saved-file';
import { openHandout } from './open-handout';
import { expect, test } from './simulator-page';

test('a frame is downloaded and copied as PNG', async ({ simulator, page }) => {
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
  const colours = new Set(new Uint32Array(new Uint8Array(data).buffer));
  // The ISR's edge, #1db584, shows that the theme's colours reached the picture.
  expect(colours.has(0xff84b51d)).toBe(true);

  await page.getByRole('button', { name: 'Copy PNG' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('Copied');
  const types = await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types);
  expect(types).toEqual(['image/png']);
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

test('frames become SVG files and a handout', async ({ simulator, page }) => {
  await test.step('a frame becomes an SVG file, with or without its caption', async () => {
    await simulator.open('#/kafka/dead-follower/0');
    await simulator.command('produce', { Records: '<b>&x', acks: '1' });
    await simulator.press('End');
    await simulator.press('r');
    await simulator.press('End');
    const headline = await page.getByTestId('caption-text').locator('h2').innerText();
    const caption = headline.replaceAll('\u00a0', ' ');
    await simulator.more('Export');
    await page.getByRole('radio', { name: 'Picture' }).check();
    const dialog = page.getByRole('dialog');
    const download = async () => {
      const source = await savedFile(page, () =>
        dialog.getByRole('button', { name: 'Download SVG' }).click(),
      );
      expect(source).not.toMatch(/var\(|foreignObject|class=/);
      const fonts = source.match(/@font-face[^}]*/g) ?? [];
      expect(fonts.length).toBeGreaterThan(0);
      expect(fonts.length, 'Each font is embedded once.').toBe(new Set(fonts).size);
      // The page's content security policy would report the file's embedded fonts.
      return await page.evaluate(
        (text) => {
          const file = new DOMParser().parseFromString(text, 'image/svg+xml');
          return [...file.querySelectorAll('text')].map(({ textContent }) => textContent);
        },
        source.replace(/<style>.*<\/style>/s, ''),
      );
    };

    const texts = await download();
    expect(texts).toContain('<b>&x');
    expect(texts.join(' ')).toContain(caption);
    expect(await violations(page, { within: 'dialog' })).toEqual([]);

    await dialog.getByLabel('Caption').uncheck();
    const bare = await download();
    expect(bare).toContain('<b>&x');
    expect(bare.join(' ')).not.toContain(caption);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();

    await simulator.open('#/kafka/one-crash-many-partitions/35');
    await simulator.press('i');
    expect(await download()).toEqual(expect.arrayContaining(['clicks-0', 'offline', 'Broker 4']));
    await page.keyboard.press('Escape');
  });

  await test.step('a handout has one figure for each step of the lesson', async () => {
    await simulator.open('#/kafka/dead-follower/0');
    await simulator.open('#/transcript');
    await expect(page.getByTestId('lines')).toHaveAttribute('aria-busy', 'false');
    const steps = await page.getByTestId('lines').locator('h2').allInnerTexts();
    expect(steps.length).toBeGreaterThan(2);
    await page.goBack();
    await expect(simulator.stage).toBeVisible();
    await simulator.press('i');
    await openHandout(page);

    await expect(page.locator('figure h3')).toHaveText(
      steps.map((name, index) => `${index + 1}. ${name}`),
    );
    const drawings = await page.locator('figure svg.stage').allTextContents();
    expect(drawings).toHaveLength(steps.length);
    expect(drawings.at(-1)).not.toBe(drawings[0]);
    expect(await violations(page, { within: 'main' })).toEqual([]);

    await expect(page.locator('figcaption b')).not.toHaveCount(0);
    await page.getByLabel('Include the answers').uncheck();
    await expect(page.locator('figcaption b')).toHaveCount(0);
    const questions = page.getByTestId('handout-question');
    await expect(page.locator('figure').or(questions)).toHaveCount(steps.length);
    await expect(questions.first()).toHaveCSS('break-after', 'page');
    await expect(page.getByRole('note').first()).toContainText('only on this computer');
    const links = page.getByTestId('handout-links');
    await expect(links.getByRole('link')).toHaveAttribute('href', /#\/kafka\/dead-follower$/);
    await expect(links.locator('svg')).toHaveCount(0);
    await page.emulateMedia({ media: 'print' });
    await expect(links).toBeHidden();
  });
});
