import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { chunk } from 'es-toolkit';
import { COURSE } from '#content/course/order';
import { MESSAGE_KEYWORDS } from '#tools/logs/known-messages/match';
import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const LESSON = 'learn/follower-leaves-the-isr/';
/** The crawl resolves links below a path, as a host may serve the site. */
const BASE = 'https://example.org/some/path/';
/** Kafka's source, its documentation and its KIPs are all that a page may cite. */
const CITED = [
  'https://github.com/apache/kafka/blob/',
  'https://kafka.apache.org/',
  'https://cwiki.apache.org/confluence/display/KAFKA/KIP-',
];
/** A hexagon in the colour of an epoch, on the disc that sets it off from its record. */
const EPOCH_ON_RECORD = /fill="var\(--card\)"\/><path [^>]*fill="var\(--e\d\)"/;

const fileAt = (path: string) => readFileSync(`dist/${path.replace(/(^|\/)$/, '$1index.html')}`);
const allOf = (html: string, pattern: RegExp) =>
  [...html.matchAll(pattern)].map(([, one]) => one ?? '');

/** A page with each shared run of shapes in the places that use it. */
function withOwnShapes(html: string): string {
  const shapes = new Map(
    [...html.matchAll(/<g id="(s\d+)">(.*?)<\/g>/g)].map(([, id, own]) => [id, own]),
  );
  return html.replace(/<use href="#(s\d+)"\/>/g, (_, id: string) => shapes.get(id) ?? '');
}

test('without scripts, every page is reached from the home page, and is small and its own', () => {
  const pages = new Map([['', fileAt('').toString()]]);
  const files = new Map<string, Buffer>();
  const broken: string[] = [];
  for (const [path, html] of pages) {
    for (const link of new Set(allOf(html, /(?: href| src|"og:image" content)="([^"]*)"/g))) {
      if (CITED.some((source) => link.startsWith(source))) continue;
      const url = new URL(link, BASE + path);
      if (!url.href.startsWith(BASE)) broken.push(`${path}: ${link}`);
      const target = url.pathname.slice(new URL(BASE).pathname.length);
      if (/\.\w+$/.test(target)) files.set(target, files.get(target) ?? fileAt(target));
      else if (!pages.has(target)) pages.set(target, fileAt(target).toString());
      const id = url.hash.slice(1);
      if (target !== '' && id !== '' && pages.get(target)?.includes(` id="${id}"`) !== true)
        broken.push(`${path}: ${link}`);
    }
  }
  expect(broken).toEqual([]);

  const built = readdirSync('dist', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('index.html'))
    .map((name) => name.replaceAll('\\', '/').replace('index.html', ''));
  expect([...pages.keys()].sort()).toEqual(built.sort());
  const featured = [...COURSE, 'invent', 'isr'];
  expect(built).toEqual(expect.arrayContaining(featured.map((id) => `zh/learn/${id}/`)));
  const messages = MESSAGE_KEYWORDS.flatMap(({ name }) => [
    `messages/${name}/`,
    `zh/messages/${name}/`,
  ]);
  expect(built).toEqual(expect.arrayContaining(messages));
  for (const pattern of [/<title>([^<]*)/, /name="description" content="([^"]*)/]) {
    const texts = [...pages.values()].map((html) => pattern.exec(html)?.[1]);
    expect(texts.filter((text, at) => !text || texts.indexOf(text) !== at)).toEqual([]);
  }

  const shared = [...files].filter(([path]) => path.startsWith('assets/site-'));
  const sharedSize = shared.reduce((sum, [, file]) => sum + gzipSync(file).length, 0);
  expect(shared).toHaveLength(2);
  const tooLarge = [...pages].filter(([, html]) => gzipSync(html).length + sharedSize > 50_000);
  expect(tooLarge.map(([path]) => path)).toEqual([]);
  // The content security policy would drop them.
  expect(
    [...pages].filter(([, html]) => /<[^>]* style=|<style/.test(html)).map(([path]) => path),
  ).toEqual([]);
  const previews = featured.map((id) => fileAt(`learn/previews/${id}.png`));
  expect(new Set(previews.map((png) => png.toString('base64'))).size).toBe(featured.length);
  expect(new Set(previews.map((png) => `${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`))).toEqual(
    new Set(['1200x630']),
  );
});

test('a lesson’s figures have their epochs on a phone too', () => {
  const labelled = COURSE.flatMap((id) =>
    allOf(withOwnShapes(fileAt(`learn/${id}/`).toString()), /(<figure.*?<\/figure>)/gs).flatMap(
      (figure, at) => {
        const drawings = allOf(figure, /(<svg [^>]*class="stage.*?<\/svg>)/gs).map((svg) =>
          EPOCH_ON_RECORD.test(svg),
        );
        // A figure with a question has a second pair of drawings.
        return chunk(drawings, 2).flatMap(([wide, narrow]) =>
          wide === true ? [{ id, at, narrow }] : [],
        );
      },
    ),
  );
  expect(labelled.length).toBeGreaterThan(10);
  expect(labelled.filter(({ narrow }) => narrow === false)).toEqual([]);
});

test('a lesson’s rationale precedes its takeaway, and is in no script', () => {
  const scripts = readdirSync('dist/assets')
    .filter((name) => name.endsWith('.js'))
    .map((name) => fileAt(`assets/${name}`))
    .join();
  for (const path of COURSE.flatMap((id) => [`learn/${id}/`, `zh/learn/${id}/`])) {
    const html = fileAt(path).toString();
    expect(allOf(html, /<section id="([^"]*)/g).slice(-2), path).toEqual(['rationale', 'takeaway']);
    expect(allOf(html, /href="#(\w+)"/g), path).toContain('rationale');
    const [opening = ''] = allOf(html, /id="rationale".*?<p[^>]*>([^<]{40})/gs);
    expect(scripts.includes(opening), path).toBe(false);
  }
});

/** Where every section is on the page. */
const positionsIn = (page: Page) =>
  page
    .locator('section[id], figure')
    .evaluateAll((all) =>
      all.map((each) => Math.round(each.getBoundingClientRect().top + scrollY)),
    );

test('a figure plays and the Try it works in place, with one worker and no shift', async ({
  simulator,
  page,
}) => {
  await simulator.enableAnimation();
  await page.goto(LESSON);
  await page.evaluate(() => document.fonts.ready);
  const positions = await positionsIn(page);
  expect(page.workers()).toHaveLength(0);

  const figure = page.locator('#step-waiting figure');
  const live = figure.locator('[data-live] svg.stage');
  const shown = await figure.locator('[data-live]').evaluateHandle((target) => {
    const labels = new Set<string>();
    const note = () => labels.add(target.querySelector('svg')?.ariaLabel ?? '');
    new MutationObserver(note).observe(target, { subtree: true, attributes: true });
    return labels;
  });
  const still = await figure.getByRole('img').getAttribute('aria-label');
  await figure.getByRole('button', { name: 'Play this step' }).click();
  await expect
    .poll(() => shown.evaluate((labels) => [...labels]))
    .toEqual(expect.arrayContaining([expect.stringContaining('Broker 1 appends “b”')]));
  await expect(figure.getByRole('button', { name: 'Play this step' })).toBeVisible();
  await expect(live).toHaveCount(0);
  await expect(figure.getByRole('img')).toHaveAttribute('aria-label', still ?? '');

  await test.step('another figure ends a figure’s motion, and Pause holds it', async () => {
    const second = page.locator('#step-lagging');
    await figure.getByRole('slider').press('Home');
    await expect(live).toBeVisible();
    await second.getByRole('button').click();
    await expect(live).toHaveCount(0);
    await second.getByRole('button', { name: 'Pause' }).click();
    await expect(second.getByRole('button', { name: 'Play this step' })).toBeVisible();
    await expect(second.locator('[data-live] svg')).toBeVisible();
  });

  await page.locator('#section-try').scrollIntoViewIfNeeded();
  await page.locator('#section-try').getByRole('slider').press('End');
  await expect(page.getByTestId('try-headline')).toContainText('broker 3 is removed from the ISR');
  await expect(page.locator('#section-try [data-position]')).toHaveAttribute(
    'href',
    /\/try-28000-10000$/,
  );
  expect(page.workers()).toHaveLength(1);
  expect(await positionsIn(page)).toEqual(positions);

  await figure.getByRole('link', { name: /^Open in the player/ }).click();
  await expect(page.getByTestId('caption')).toContainText('Broker 3 loses its link');
});

test('an article answers a guess, hides its Try it’s rule, and prints everything', async ({
  page,
}) => {
  await page.goto('learn/log-truncation/');
  const step = page.getByText('No rule was broken').first();
  const rule = page.getByText('Whatever no follower has fetched goes down');
  for (const text of [step, rule]) await expect(text).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  for (const text of [step, rule]) await expect(text).toBeVisible();
  await page.emulateMedia({ media: 'screen' });
  await page.getByRole('button', { name: 'no leader' }).click();
  await expect(
    page.getByText('The controller has no idea what was acknowledged').filter({ visible: true }),
  ).toHaveCount(1);
  await expect(step).toBeVisible();
  await expect(page.getByText('Common misconception:').first()).toBeAttached();
  await page.locator('figure[data-try]').scrollIntoViewIfNeeded();
  await page.getByRole('button', { name: 'Show all' }).click();
  await expect(rule).toBeVisible();
});

test('a position after the # opens in the player, in the article’s language', async ({ page }) => {
  await page.goto(`zh/${LESSON}#try-20000-10000`);
  await expect(page).toHaveURL(/\/\?lang=zh#\/kafka\/follower-leaves-the-isr\/try-20000-10000$/);
});

test('an article and a known message are accessible, and fit the smallest phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 640 });
  for (const path of [LESSON, 'zh/messages/NOT_ENOUGH_REPLICAS_AFTER_APPEND/']) {
    await page.goto(path);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), path).toBe(320);
    expect(await violationsInBothThemes(page), path).toEqual([]);
  }
});

test('without JavaScript, the home page leads to a whole lesson', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(baseURL ?? '');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('your order was saved');
  await expect(page.getByRole('img', { name: /^Broker 1 has the orders/ })).toBeVisible();
  await expect(page.getByRole('link', { name: /^Invent Kafka/ })).toBeVisible();
  await page.getByRole('link', { name: 'Read the course as articles' }).click();
  await page.getByRole('link', { name: /A follower falls out of the ISR/ }).click();
  await expect(page.getByRole('img', { name: /In-sync replicas/ })).toHaveCount(9);
  await expect(page.getByRole('img', { name: /Removed from the ISR/ })).toBeVisible();
  await expect(page.getByRole('button')).toHaveCount(0);
  const answer = page.getByText('The answer is: acknowledged.', { exact: true });
  await expect(answer).toBeHidden();
  await page.getByText('Show the answer').click();
  await expect(answer).toBeVisible();
  await context.close();
});
