import { expect } from '@playwright/test';
import { Key } from 'selenium-webdriver';
import { RELEASE_0_2 as release } from '#compatibility/release';
import type { ContentRoute } from '#app/ui/routes/content-route';
import { WAIT_MS } from '#testing/time-limits';
import { test } from './webkit-page';

const IDLE = '[data-idle="true"]';
const STAGE = 'svg.stage';
const TIMELINE = '[role="slider"]';
const byId = (id: string) => `[data-testid="${id}"]`;

type Visit = readonly [url: string, shows: string];

/** Keyed by page, so that the type checker asks for a new one here. */
const PAGES: Record<ContentRoute['page'], Visit> = {
  home: ['#/', `${byId('home-cluster')} ${STAGE}`],
  library: ['#/library', `${byId('lesson-picture')} ${STAGE}`],
  reference: ['#/reference/follower-leaves-the-isr', 'a[data-scenario="slow-follower"]'],
  work: ['#/work', byId('all-work')],
  chapter: ['#/chapter', `${byId('exercises')} button`],
  recap: ['#/recap', `${byId('recap-lessons')} a`],
  check: ['#/check?replicas=1', '[data-verdict="loss"] a[href^="#/kafka/"]'],
  logs: ['#/logs', byId('log-files')],
  kips: ['#/kips', 'a[href^="#/kips/"]'],
  versus: ['#/versus', 'a[href^="#/versus/"]'],
  compare: ['#/compare/slow-follower~acks=1', `${byId('compared')} ${STAGE}`],
  questions: ['#/questions', 'main a[href^="#/kafka/"]'],
  fidelity: ['#/fidelity', 'main table'],
  glossary: ['#/glossary', 'main dt'],
  transcript: ['#/transcript', byId('lines')],
  handout: ['#/handout', `main ${STAGE}`],
  teach: ['#/teach', `${byId('teach')} li`],
  'your-cluster': ['#/your-cluster', byId('your-cluster')],
  playlists: ['#/playlists/talk-15', byId('playlist-items')],
  rules: ['#/rules', 'main h4'],
  drills: ['#/drills/paged-again', byId('chart')],
  homework: ['#/homework', 'main fieldset input'],
  submission: ['#/submission', 'main textarea'],
  grade: ['#/grade', 'main textarea'],
};

const VISITS: Record<string, Visit> = {
  ...PAGES,
  sandbox: ['#/sandbox', byId('scoreboard')],
  'a Kafka lesson': ['#/kafka/leader-failover/0', STAGE],
  'a MiniKafka scenario': ['#/minikafka/idempotent-retry/0', STAGE],
  'the space-time view': ['#/kafka/slow-follower/38?view=space-time', byId('space-time')],
  'a KIP comparison': ['#/kips/truncation-by-epoch', `${byId('compared')} ${STAGE}`],
  'an embed': ['?embed=1#/kafka/slow-follower', STAGE],
  'a run link': [release.link('run'), STAGE],
  'a lesson link': [release.link('lesson'), STAGE],
  'a playlist link': [release.link('playlist'), byId('playlist-items')],
  'an incident link': [release.link('incident'), byId('findings')],
};

for (const [name, [url, shows]] of Object.entries(VISITS)) {
  test(`${name} opens directly`, async ({ webKit }) => {
    await webKit.open(url);
    await webKit.waitFor(shows);
    await webKit.expectNoWarning();
  });
}

test('a lesson plays to its takeaway', async ({ webKit }) => {
  await webKit.open('#/kafka/how-a-record-is-committed');
  await webKit.waitFor(STAGE);
  await expect(async () => {
    await webKit.waitFor(IDLE);
    // Answers a question if there is one, and otherwise goes on.
    await webKit.click(`${byId('caption')} .choices button, #next-button`);
    expect((await webKit.texts(byId('caption'))).join()).toContain('Takeaway');
  }).toPass({ intervals: [0], timeout: WAIT_MS });
  const last = await webKit.attribute(TIMELINE, 'aria-valuemax');
  expect(Number(last)).toBeGreaterThan(0);
  expect(await webKit.attribute(TIMELINE, 'aria-valuenow')).toBe(last);
  await webKit.expectNoWarning();
});

test('a broker crashes in the sandbox, and the stored run opens after a reload', async ({
  webKit,
}) => {
  await webKit.open('#/sandbox');
  await webKit.press(`${STAGE} [aria-label^="Broker 2"]`, Key.ENTER);
  await webKit.click('[role="menuitem"]', 'Crash');
  const broker = () => webKit.attribute(`${STAGE} [aria-label^="Broker 2"]`, 'aria-label');
  await expect.poll(broker).toMatch(/crashed/i);
  await expect.poll(() => webKit.hash()).toMatch(/^#\/run\//);
  const [run] = /^#\/run\/[^/]+/.exec(await webKit.hash()) ?? [''];

  await webKit.reload();
  await webKit.waitFor(IDLE);
  expect(await webKit.hash()).toContain(run);
  await webKit.press(TIMELINE, Key.END);
  await expect.poll(broker).toMatch(/crashed/i);
  await webKit.expectNoWarning();
});

test('a page that was left does not keep its run from the next visit', async ({ webKit }) => {
  await webKit.open('#/kafka/slow-follower/5');
  await webKit.waitFor(IDLE);
  await webKit.leave();
  await webKit.open('#/kafka/slow-follower/5');
  await webKit.waitFor(IDLE);
  await webKit.expectNoWarning();
});

test('a run goes on after Back from another site', async ({ webKit }) => {
  await webKit.open('#/kafka/slow-follower/5');
  await webKit.waitFor(IDLE);
  await webKit.leave();
  await webKit.back();
  // The page reloads itself, so the first key can be lost.
  await expect(async () => {
    await webKit.press(TIMELINE, Key.END);
    await webKit.waitFor(IDLE);
    const last = await webKit.attribute(TIMELINE, 'aria-valuemax');
    expect(Number(last)).toBeGreaterThan(5);
    expect(await webKit.attribute(TIMELINE, 'aria-valuenow')).toBe(last);
  }).toPass({ timeout: WAIT_MS });
  await webKit.expectNoWarning();
});

test('the log reader’s worker reads the example, which is still there after Back', async ({
  webKit,
}) => {
  await webKit.open('#/logs');
  await webKit.click('a, button', 'Example: one partition');
  await webKit.waitFor(byId('findings'));
  await webKit.expectNoWarning();
  await webKit.leave();
  await webKit.back();
  await webKit.waitFor(byId('findings'));
});
