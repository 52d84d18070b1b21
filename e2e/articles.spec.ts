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

test('the Try it’s chart is complete as soon as its slider is there', async ({ page }) => {
  await page.goto(LESSON);
  const completeness = await page.locator('[data-try] [data-live]').evaluateHandle((target) => {
    const states = new Set<string | undefined>();
    const note = () =>
      states.add(target.querySelector<HTMLElement>('[data-testid="try-it"]')?.dataset['complete']);
    new MutationObserver(note).observe(target, { subtree: true, childList: true });
    return states;
  });
  await page.locator('#section-try').scrollIntoViewIfNeeded();
  await expect(page.locator('[data-complete="true"]')).toBeVisible();
  expect(await completeness.evaluate((states) => [...states])).toEqual(['true']);
});

test('another figure ends a figure’s motion, and Pause holds it', async ({ simulator, page }) => {
  await simulator.enableAnimation();
  await page.goto(LESSON);
  const [first, second] = [page.locator('#step-waiting'), page.locator('#step-lagging')];
  await first.getByRole('button').click();
  await expect(first.locator('[data-live] svg')).toBeVisible();
  await second.getByRole('button').click();
  await expect(first.locator('[data-live] svg')).toHaveCount(0);
  await second.getByRole('button', { name: 'Pause' }).click();
  await expect(second.getByRole('button', { name: 'Play this step' })).toBeVisible();
  await expect(second.locator('[data-live] svg')).toBeVisible();
});

test('a known message has its answer, and a figure that plays', async ({ simulator, page }) => {
  await simulator.enableAnimation();
  await page.goto('messages/SHRINKING_ISR/');
  await expect(page.getByRole('definition').first()).toContainText('replica.lag.time.max.ms');
  await page.getByRole('button', { name: 'Play this step' }).click();
  await expect(page.locator('[data-live] svg.stage')).toBeVisible();
  await page.getByRole('link', { name: /^Open in the player/ }).click();
  await expect(page.getByTestId('caption')).toContainText('The leader gives up on broker 3');
});

test('the page on the ISR plays figures of several runs, each to its end', async ({ page }) => {
  await page.goto('learn/replication-in-one-minute/#flapping');
  const link = page.getByRole('link', { name: 'How a follower leaves the ISR and rejoins it' });
  await expect(link).toBeInViewport();
  await link.click();
  for (const id of ['spreads', 'epochs', 'flapping']) {
    const figure = page.locator(`#${id} figure`);
    const still = await figure.getByRole('img').getAttribute('aria-label');
    const live = figure.locator('[data-live] svg.stage');
    await figure.getByRole('slider').press('Home');
    await expect(live).toBeVisible();
    await expect(live).not.toHaveAttribute('aria-label', still ?? '');
    await figure.getByRole('slider').press('End');
    await expect(live).toHaveAttribute('aria-label', still ?? '');
  }
  // This figure has several steps.
  const figure = page.locator('#flapping figure');
  await figure.getByRole('slider').fill('40');
  await figure.getByRole('button', { name: 'Play this step' }).press('Enter');
  await expect(figure).toHaveAttribute('data-state', 'still');
  expect(page.workers()).toHaveLength(1);
});

test('a moment of the page on the ISR opens in the sandbox, where one action makes a follower flap', async ({
  page,
}) => {
  await page.goto('learn/isr/');
  await page
    .locator('#rejoins')
    .getByRole('link', { name: /^Open in the sandbox/ })
    .click();
  await page.getByRole('button', { name: 'More for broker 2' }).click();
  await page.getByRole('menuitem', { name: /^Experiments/ }).click();
  await page.getByRole('menuitem', { name: /^Make the follower flap/ }).click();
  await expect(page.getByRole('button', { name: 'Pause (Space)' })).toBeVisible();
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  await expect(page.getByTestId('debrief')).toContainText('waiting for broker 2');
  await page.getByRole('button', { name: 'Keep playing' }).click();
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  await page.getByRole('tab', { name: 'Metrics' }).click();
  // The first removal is that of the page's own run.
  await expect(page.getByTestId('health-charts')).toContainText('IsrShrinksPerSec 4');
});

test('a position after the # opens in the player, in the article’s language', async ({ page }) => {
  await page.goto(`zh/${LESSON}#try-20000-10000`);
  await expect(page).toHaveURL(/\/\?lang=zh#\/kafka\/follower-leaves-the-isr\/try-20000-10000$/);
  await page.goto('learn/session-timeout-versus-lag-time/#12?view=space-time');
  await expect(page).toHaveURL(/\/#\/kafka\/session-timeout-versus-lag-time\/12\?view=space-time$/);
});

for (const path of [
  LESSON,
  'learn/isr/',
  'zh/learn/isr/',
  'zh/learn/one-crash-many-partitions/',
  'learn/minikafka/isr-membership-conditions/',
  'learn/',
  'learn/questions/',
  'learn/questions/why-did-my-consumers-stop/',
  'zh/learn/questions/from-an-alert-to-its-cause/',
  'messages/',
  'zh/messages/NOT_ENOUGH_REPLICAS_AFTER_APPEND/',
]) {
  test(`${path} is accessible, and fits a phone`, async ({ page }) => {
    await page.goto(path);
    expect(await violationsInBothThemes(page)).toEqual([]);
    await page.setViewportSize({ width: 320, height: 640 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
    expect(await violationsInBothThemes(page)).toEqual([]);
  });
}

test('without JavaScript, the home page leads to a whole lesson', async ({
  browser,
  browserName,
  baseURL,
}) => {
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
