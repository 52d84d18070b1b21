import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { writeLesson } from '#documents/files/lesson-format';
import { withSubject, type ExportSubject } from '#documents/files/single-file';
import { plantedDocument } from '#documents/files/testing/planted';
import { EXPORTED_RUN } from '#documents/files/testing/samples';
import { writePlaylist } from '#documents/files/write-playlist';
import type { Language } from '#base/i18n/languages';
import { singleFilePath } from '#base/input/single-file-path';
import { asUserLesson } from '#documents/lessons/user-lesson';
import { askWhatIf, audienceCaption, currentStep, openPresenterWindow } from './presentation';
import { savedFile } from './saved-file';
import { scenariosOfModel } from './scenario-files';
import { expect, SimulatorPage, test } from './simulator-page';

// The shared page forgets only what the server's origin has stored.
test.use({ isPageShared: false });

const TALK: ExportSubject = { kind: 'ready-made-talk', title: 'Talk', id: 'talk-15' };
const LESSON: ExportSubject = {
  kind: 'scenario',
  title: 'Lesson',
  modelId: 'kafka',
  scenarioId: 'follower-leaves-the-isr',
};
const HOSTILE = '</script><script>alert(1)</script><!-- $& $` \u2028 <img src=x>';
const LACKS_PAGE = 'This file does not have that page.';

const template = (language: Language = 'en'): string =>
  readFileSync(resolve('dist', singleFilePath(language)), 'utf8');

/** Writes a file into a folder without the site, and returns its URL. */
function saved(html: string, name = 'my talk #1.html'): string {
  const path = test.info().outputPath(name);
  writeFileSync(path, html);
  return pathToFileURL(path).href;
}

async function open(simulator: SimulatorPage, url: string): Promise<void> {
  await simulator.page.goto(url);
  await simulator.idle();
}

async function follow(simulator: SimulatorPage, hash: string): Promise<void> {
  await simulator.page.evaluate(async (next) => {
    if (location.hash === next) return;
    await new Promise((done) => {
      addEventListener('hashchange', done, { once: true });
      location.hash = next;
    });
  }, hash);
  await simulator.idle();
}

function ownLesson() {
  const lesson = scenariosOfModel('kafka').find(({ id }) => id.endsWith('slow-follower'));
  if (lesson === undefined) throw new Error('The scenario is missing.');
  return asUserLesson({ ...lesson, title: 'My own lesson' }, 'my-0123abcd');
}

/** A talk with a hostile slide, a picture, a link to a side tool, and a lesson of the user's. */
function ownTalk(): ExportSubject {
  const lesson = ownLesson();
  const svg = btoa('<svg xmlns="http://www.w3.org/2000/svg" width="3" height="2"/>');
  const picture = { description: 'A diagram', data: `data:image/svg+xml;base64,${svg}` };
  const items = [
    { slide: 'title', heading: 'Mine', text: HOSTILE, picture, note: '' },
    { modelId: 'kafka', scenarioId: lesson.id, beat: lesson.start.label, note: 'My note' },
    { slide: 'section', heading: 'Drills', text: '', link: '#/drills', note: '' },
  ] as const;
  const text = writePlaylist({ title: 'Mine', items }, [writeLesson(lesson)]);
  return { kind: 'playlist', title: 'Mine', text };
}

const slide = (page: Page) => page.getByTestId('slide');

test('a saved talk is given with a clicker, a what-if and the presenter window', async ({
  simulator,
  page,
}) => {
  await open(simulator, saved(await withSubject(template(), TALK)));
  await expect(slide(page)).toContainText('The ISR: shrinking, rejoining and fencing');
  await simulator.press('PageDown', 2);
  await expect(slide(page)).toBeHidden();
  const step = await currentStep(page).innerText();

  await page.reload();
  await expect(currentStep(page)).toHaveText(step);
  const presenter = await openPresenterWindow(simulator);
  await expect(presenter.page.getByTestId('notes')).not.toBeEmpty();
  await askWhatIf(presenter.page, 1, 'crashes');
  await presenter.page.keyboard.press('PageDown');
  await expect(audienceCaption(page)).toContainText('Broker 1 crashes');
  // The key brings the open window to the front.
  await simulator.press('o');
  expect(page.context().pages()).toHaveLength(2);
  await presenter.page.close();

  await expect(page.getByTestId('failure')).toHaveCount(0);
});

test('a saved lesson has its timeline, its Try it and the sandbox', async ({ simulator, page }) => {
  await open(simulator, saved(await withSubject(template(), LESSON)));
  await expect(simulator.title).toContainText('A follower falls out of the ISR');
  await simulator.timeline.press('ArrowRight');
  await simulator.idle();
  const frame = await simulator.frame();
  expect(frame).toBeGreaterThan(0);
  await page.reload();
  await simulator.idle();
  expect(await simulator.frame()).toBe(frame);

  await follow(simulator, '#/kafka/follower-leaves-the-isr/try');
  await page.getByTestId('try-it').getByRole('slider').press('ArrowRight');
  await expect(page.getByTestId('spoken')).toContainText('The producer waits 5 s');

  await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
  await page.getByRole('button', { name: 'acks=1', exact: true }).click();
  await expect(page).toHaveURL(/#\/run\//);
  await page.reload();
  await expect(page.getByRole('button', { name: 'acks=1', pressed: true })).toBeVisible();
  await expect(page.getByRole('status').filter({ hasText: /stor|sav/i })).toHaveCount(0);
});

test('a user’s talk keeps its texts, its picture and its lesson', async ({ simulator, page }) => {
  const url = saved(await withSubject(template(), ownTalk(), { withNotes: true }));
  await open(simulator, url);
  await expect(slide(page)).toContainText(HOSTILE);
  await page.reload();
  await expect(page.getByRole('img', { name: 'A diagram' })).toHaveJSProperty('naturalWidth', 3);
  const presenter = await openPresenterWindow(simulator);
  await presenter.page.keyboard.press('PageDown');
  await expect(presenter.page.getByTestId('notes')).toHaveText('My note');
  await expect(audienceCaption(page)).not.toBeEmpty();
  await presenter.page.close();

  await simulator.press('PageDown');
  await slide(page).getByRole('link').click();
  await expect(page.locator('[role="status"][data-testid="message"]')).toContainText(LACKS_PAGE);

  await test.step('a second start adds no second talk', async () => {
    const again = new SimulatorPage(await page.context().newPage());
    await open(again, `${url}#/playlists`);
    await expect(again.page.getByRole('link', { name: 'Mine', exact: true })).toHaveCount(1);
  });
});

test('a document starts presenting, and a talk ends without its drill', async ({
  simulator,
  page,
}) => {
  const text = plantedDocument();
  await open(
    simulator,
    saved(
      await withSubject(template(), { kind: 'lesson', title: 'Document', modelId: 'kafka', text }),
    ),
  );
  await expect(slide(page)).toContainText('@first-heading');

  const url = saved(await withSubject(template('zh'), { ...TALK, id: 'talk-30' }), 'talk.html');
  await open(simulator, url);
  await expect(slide(page)).toContainText('运维 Kafka 集群');
  await simulator.press('End');
  await expect(slide(page)).toContainText('限流');
});

test('files open in their own language, and do not share their work', async ({
  simulator,
  page,
}) => {
  const run = { kind: 'run', title: 'Run', modelId: 'minikafka', text: EXPORTED_RUN } as const;
  await open(simulator, saved(await withSubject(template(), run), 'run.html'));
  await expect(simulator.title).toContainText('Café €5');
  await simulator.more(/Theme/);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  const runHash = new URL(page.url()).hash;
  expect(runHash).toMatch(/^#\/run\//);

  const text = writeLesson(ownLesson());
  const lesson = { kind: 'lesson', title: 'Lesson', modelId: 'kafka', text } as const;
  await open(simulator, saved(await withSubject(template('zh'), lesson), 'lesson.html'));
  await expect(simulator.title).toContainText('My own lesson');
  await expect(page.getByRole('link', { name: '沙盒' })).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'system');
  await follow(simulator, '#/kafka/follower-leaves-the-isr/0');
  await expect(simulator.title).toContainText('掉出 ISR');
  await follow(simulator, runHash);
  await expect(page.getByTestId('failure')).toBeVisible();
});

test('without storage, a talk is presented and says so', async ({ simulator, page }) => {
  await page.context().addInitScript(() => {
    for (const name of ['indexedDB', 'localStorage', 'sessionStorage', 'BroadcastChannel'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Access is denied.', 'SecurityError');
        },
      });
  });
  await open(simulator, saved(await withSubject(template(), ownTalk())));
  await expect(slide(page)).toContainText('Mine');
  await expect(page.locator('[role="status"][data-testid="message"]')).toContainText(
    'Browser storage is full or unavailable',
  );
  await simulator.press('PageDown');
  await expect(audienceCaption(page)).not.toBeEmpty();
  await simulator.press('o');
  await expect(page.locator('[role="status"][data-testid="message"]')).toContainText(
    'The presenter view cannot connect',
  );
});

test('no link in isrscope.html is dead', async ({ simulator, page }) => {
  const url = saved(template());
  await open(simulator, url);
  // The scenarios and the parts of a page are many and alike, so the first of each page stands for them.
  const kindOf = (href: string): string =>
    href.replace(/^(#\/[\w-]+\/|(?:\.\/)?learn\/(?:questions\/)?).+/, '$1*');
  const seen = new Set<string>();
  const routes = ['#/', '#/library?q=isr', '#/playlists/talk-45', '#/handout/talk-45'];
  let diverted = 0;
  for (const route of routes) {
    await follow(simulator, route);
    await expect(page.getByTestId('failure'), route).toHaveCount(0);
    await expect(page.locator('main [role="alert"]'), route).toHaveCount(0);
    const hrefs = await page
      .locator('a[href]')
      .evaluateAll((links) => links.map((link) => link.getAttribute('href') ?? ''));
    for (const href of hrefs) {
      // A sandbox that was never stored is gone by the time its links would be followed.
      if (/^(https:|#\/run\/)/.test(href) || seen.has(kindOf(href))) continue;
      seen.add(kindOf(href));
      if (href.replace(url, '').startsWith('#/')) {
        routes.push(href.replace(url, ''));
        continue;
      }
      await page.locator(`a[href="${href}"]`).first().dispatchEvent('click');
      await expect(page.locator('[role="status"][data-testid="message"]'), href).toContainText(
        LACKS_PAGE,
      );
      diverted += 1;
    }
  }
  expect(routes).toEqual(expect.arrayContaining(['#/teach', '#/rules', '#/work']));
  expect(routes).not.toContain('#/your-cluster');
  expect(diverted).toBeGreaterThan(1);
});

test('a link to the rest of the site opens the site that the file was built with', async ({
  simulator,
  page,
}) => {
  const html = template().replace(/"siteUrl":[^}]*/, '"siteUrl":"https://example.org/kafka/"');
  await page.addInitScript(() => {
    window.open = (url) => {
      document.title = String(url);
      return null;
    };
  });
  await open(simulator, `${saved(html)}#/library`);
  await page
    .getByRole('link', { name: /Invent it yourself/ })
    .first()
    .click();
  await expect(page).toHaveTitle('https://example.org/kafka/learn/invent/');
});

test('the file names its version, has its licences, and runs no other script', async ({
  simulator,
  page,
}) => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  await open(simulator, saved(template()));
  const generator = page.locator('meta[name="generator"]');
  await expect(generator).toHaveAttribute('content', `isrscope ${version}`);
  const policy = await page.locator('meta[http-equiv]').getAttribute('content');
  expect(policy).toMatch(/^default-src 'none'; script-src( 'sha256-[^']+')+;/);
  expect(policy).not.toMatch(/unsafe|self|http|\*/);
  const licences = await savedFile(page, () => simulator.more(`isrscope ${version}`));
  for (const name of ['svelte', 'mediabunny', 'inter']) expect(licences).toContain(`== ${name} `);

  await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'document.title = "ran"';
    document.head.append(script);
  });
  await expect.poll(() => simulator.problems.join()).toContain('refused: script-src');
  await expect(page).not.toHaveTitle('ran');
  // The violation was expected.
  page.removeAllListeners('console').removeAllListeners('pageerror');
  simulator.problems.length = 0;
});

test('a damaged file says so', async ({ page }) => {
  await page.goto(saved(template().replace(/(data-part="page">.{99}).{400}/, '$1')));
  await expect(page.getByRole('alert')).toContainText('This file is damaged');
  await page.goto(saved(template().slice(0, 1_000_000), 'cut.html'));
  await expect(page.getByRole('alert')).toContainText('This file is damaged');
});

test('index.html in a folder leads to isrscope.html, which Teach also offers', async ({ page }) => {
  await page.goto(`${pathToFileURL(resolve('dist', 'index.html')).href}#/teach`);
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('needs a web server');
  await alert.getByRole('link', { name: 'isrscope.html' }).click();
  await expect(page.getByRole('heading', { name: 'Teach', level: 1 })).toBeVisible();
  const download = page.getByRole('link', { name: 'Download isrscope.html' });
  await expect(download).toHaveCount(0);

  await page.goto('./#/teach');
  const response = await page.request.get((await download.getAttribute('href')) ?? '');
  expect(await response.text()).toBe(template());
  expect(readFileSync(resolve('dist', 'sw.js'), 'utf8')).not.toContain('isrscope.html');
});
