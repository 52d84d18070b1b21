import { expect } from '@playwright/test';
import { Key } from 'selenium-webdriver';
import { RELEASE_0_2 as release } from '#compatibility/release';
import { TEST_MS, WAIT_MS } from '#testing/time-limits';
import { test } from './webkit-page';

const IDLE = '[data-idle="true"]';
const STAGE = 'svg.stage';
const TIMELINE = '[role="slider"]';
const byId = (id: string) => `[data-testid="${id}"]`;

/** The home page, a link that is unpacked, and the check, which has a worker of its own. */
const VISITS = [
  ['#/', `${byId('home-cluster')} ${STAGE}`],
  [release.link('run'), STAGE],
  ['#/check?replicas=1', '[data-verdict="loss"] a[href^="#/kafka/"]'],
] as const;

test('the home page, a link and the check open', async ({ webKit }) => {
  for (const [url, shows] of VISITS) {
    await webKit.leave();
    await webKit.open(url);
    await webKit.waitFor(shows);
    await webKit.expectNoWarning();
  }
});

test('a lesson plays to its takeaway', async ({ webKit }) => {
  await webKit.open('#/kafka/how-a-record-is-committed');
  await webKit.waitFor(STAGE);
  await expect(async () => {
    await webKit.waitFor(IDLE);
    // Answers a question if there is one, and otherwise goes on.
    await webKit.click(`${byId('caption')} .choices button, #next-button`);
    expect((await webKit.texts(byId('caption'))).join()).toContain('Takeaway');
  }).toPass({ intervals: [0], timeout: TEST_MS });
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

test('a page that was left does not keep its run from the next visit, or from Back', async ({
  webKit,
}) => {
  for (let visit = 0; visit < 2; visit += 1) {
    await webKit.open('#/kafka/slow-follower/5');
    await webKit.waitFor(IDLE);
    await webKit.expectNoWarning();
    await webKit.leave();
  }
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
