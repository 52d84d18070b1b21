import type { Locator } from '@playwright/test';
import { violations } from './axe';
import { expect, test } from './simulator-page';

const ASKED = '#/kafka/frozen-leader/resume';

async function boxOf(part: Locator): Promise<DOMRect> {
  return await part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);
}

/** Px of a part's content that lie beyond its right edge. */
async function cutOff(part: Locator): Promise<number> {
  return await part.evaluate((node) => node.scrollWidth - node.clientWidth);
}

test('narration and question are spoken, and in view on a phone', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open(ASKED);
  await expect(page.getByTestId('spoken')).toContainText(
    /goes on where it stopped.*What does broker 1 answer/s,
  );
  const told = page.getByRole('region', { name: 'About this frame' });
  await expect(told.getByText('goes on where it stopped')).toBeInViewport({ ratio: 1 });
  await expect(told.getByRole('button')).toBeInViewport({ ratio: 1 });
  expect(await violations(page)).toEqual([]);
  await simulator.tab('Events');
  await told.getByRole('button').click();
  const choice = page.getByRole('button', { name: 'acknowledged', exact: true });
  await expect(choice).toBeFocused();
  await expect(choice).toBeInViewport({ ratio: 1 });
});

test('the first visit shows its choices whole', async ({ simulator, page }) => {
  await simulator.open('');
  await expect(page.locator('.choices')).toBeInViewport({ ratio: 1 });
});

test('the list has a dot for each step', async ({ simulator, page }) => {
  await simulator.open('#/kafka/leader-crash/elected');
  await expect(page.locator('.pips')).toHaveText('9 of 19');
  await expect(page.locator('.pips i')).toHaveCount(19);
});

test('the next event is revealed only after the prediction', async ({ simulator, page }) => {
  await simulator.open(ASKED);
  await simulator.tab('Next');
  await expect(page.getByTestId('next')).toContainText('once you have predicted');
  await expect(page.locator('footer')).not.toContainText('arrives at');
  await simulator.tab('Why');
  await page.getByRole('button', { name: 'acknowledged', exact: true }).click();
  await expect(page.locator('footer')).toContainText('arrives at');
});

test('run until, the branches and the view switch share one row', async ({ simulator, page }) => {
  await simulator.open(ASKED);
  for (const number of [1, 2, 3]) {
    await simulator.press('b');
    await expect(simulator.title).toContainText(`Branch ${number}`);
  }
  const runs = await boxOf(page.getByLabel('Branches of this run'));
  const views = await boxOf(page.getByRole('group', { name: 'View', exact: true }));
  expect(runs.right).toBeLessThan(views.left);
  expect((await boxOf(page.getByTestId('run-until'))).height).toBeLessThan(36);
  expect(await cutOff(page.getByTestId('run-until'))).toBe(0);
});

test('a click outside a message dismisses it', async ({ simulator, page }) => {
  await simulator.open(ASKED);
  await page.getByRole('button', { name: 'Branch here' }).click();
  const message = page.getByTestId('message');
  await message.getByText('A branch starts').click();
  await expect(message).not.toBeEmpty();
  await simulator.tab('Notes');
  await expect(message).toBeEmpty();
});

test('a message leaves the stage in sight', async ({ simulator, page }) => {
  await simulator.open(ASKED);
  await page.getByRole('button', { name: 'Branch here' }).click();
  const message = page.getByTestId('message').locator('div');
  for (const width of [1280, 1024]) {
    await page.setViewportSize({ width, height: 720 });
    await expect
      .poll(async () => (await boxOf(message)).left - (await boxOf(simulator.stage)).right)
      .toBeGreaterThanOrEqual(0);
  }
});

test('on a phone the links to the reference pages form two even rows', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('#/questions');
  const links = page.getByRole('navigation', { name: 'Learn' }).getByRole('link');
  await expect(links).toHaveCount(6);
  const tops = await links.evaluateAll((all) =>
    all.map((link) => link.getBoundingClientRect().top),
  );
  expect(tops.filter((top) => top === tops.at(-1))).toHaveLength(3);
});

test('describe has two lines, which scroll or wrap in the panel', async ({ simulator, page }) => {
  await simulator.open('#/kafka/two-rounds/76');
  await simulator.tab('Client');
  const lines = page.getByTestId('describe');
  expect(await cutOff(lines)).toBe(0);
  await page.getByLabel('Wrap the lines').uncheck();
  expect(await lines.evaluate((node) => node.clientHeight)).toBeLessThan(60);
  expect(await cutOff(page.getByRole('tabpanel'))).toBe(0);
  await lines.press('ArrowLeft');
  await page.getByLabel('Wrap the lines').check();
  expect(await cutOff(lines)).toBe(0);
  expect(await simulator.frame()).toBe(76);
});

test('broken invariants do not truncate the title', async ({ simulator, page }) => {
  await simulator.open('#/kafka/two-rounds/76');
  for (const width of [1280, 1200, 1024]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(() => cutOff(simulator.title)).toBe(0);
  }
});

test('the notes keep the current step in view', async ({ page, simulator }) => {
  await simulator.open('#/kafka/frozen-leader/0');
  await page.getByRole('tab', { name: 'Notes' }).click();
  await simulator.press('End');
  await expect(page.getByTestId('notes').locator('[aria-current]')).toBeInViewport();
});

test('on a phone a message covers neither stage nor timeline', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open(ASKED);
  await simulator.press('b');
  const message = await boxOf(page.getByTestId('message').locator('div'));
  expect(message.bottom).toBeLessThanOrEqual((await boxOf(simulator.stage)).top);
});

test('on a phone the ring of every message is whole', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/kafka/a-late-answer/24');
  const messages = page.getByRole('group', { name: 'Messages on their way' }).getByRole('button');
  await expect(messages).not.toHaveCount(0);
  for (const message of await messages.all()) {
    await message.focus();
    const { left, right } = await boxOf(message.locator('.ring'));
    expect(left).toBeGreaterThanOrEqual(0);
    expect(right).toBeLessThanOrEqual(390);
  }
});
