import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { compile } from '#content/compiler/compile';
import { writeLesson } from '#documents/files/lesson-format';
import { withSubject, type ExportSubject } from '#documents/files/single-file';
import { EXPORTED_RUN } from '#documents/files/testing/samples';
import { writePlaylist } from '#documents/files/write-playlist';
import type { Language } from '#base/i18n/languages';
import { singleFilePath } from '#base/input/single-file-path';
import type { Scenario } from '#documents/lessons/scenario';
import { asUserLesson } from '#documents/lessons/user-lesson';
import { audienceCaption, openPresenterWindow } from './presentation';
import { savedFile } from './saved-file';
import { expect, test, type SimulatorPage } from './simulator-page';

// The shared page forgets only what the server's origin has stored.
test.use({ isPageShared: false });

const TALK: ExportSubject = { kind: 'ready-made-talk', title: 'Talk', id: 'talk-30' };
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
  const file = resolve('src/content/scenarios/kafka/slow-follower.md');
  const lesson = compile(file, 'lesson', (path) => readFileSync(path, 'utf8')) as Scenario;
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
});

test('files open in their own language, and do not share their work', async ({
  simulator,
  page,
}) => {
  const run = { kind: 'run', title: 'Run', modelId: 'minikafka', text: EXPORTED_RUN } as const;
  await open(simulator, saved(await withSubject(template(), run), 'run.html'));
  await expect(simulator.title).toContainText('Café €5');
  const runHash = new URL(page.url()).hash;
  expect(runHash).toMatch(/^#\/run\//);

  await open(simulator, saved(await withSubject(template('zh'), TALK), 'talk.html'));
  await expect(slide(page)).toContainText('运维 Kafka 集群');
  // The talk ends without the slide of its drill, which the file lacks.
  await simulator.press('End');
  await expect(slide(page)).toContainText('限流');
  await page.keyboard.press('Escape');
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

test('the file links to its site, has its version and licences, and runs no other script', async ({
  simulator,
  page,
}) => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  const html = template().replace(/"siteUrl":[^}]*/, '"siteUrl":"https://example.org/kafka/"');
  await open(simulator, `${saved(html)}#/library`);
  await page.evaluate(() => {
    window.open = (url) => {
      document.title = String(url);
      return null;
    };
  });
  await page
    .getByRole('link', { name: /Invent it yourself/ })
    .first()
    .click();
  await expect(page).toHaveTitle('https://example.org/kafka/learn/invent/');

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
