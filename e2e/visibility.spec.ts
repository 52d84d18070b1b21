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

for (const height of [664, 844]) {
  test(`on a phone ${height} px high, the stage stays in view through a question`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize({ width: 390, height });
    await simulator.open(ASKED);
    await expect(page.getByTestId('spoken')).toContainText('Broker 1 resumes');
    await expect(simulator.captionText).toContainText('Broker 1 resumes');
    await page.locator('#next-button').click();
    await expect(page.getByTestId('spoken')).toContainText('How will broker 1 respond');
    const choice = page.getByRole('button', { name: 'acknowledged', exact: true });
    await expect(choice).toBeInViewport({ ratio: 1 });
    const stage = await boxOf(simulator.stage);
    expect(stage.top).toBeGreaterThan(0);
    const asked = await simulator.frame();
    await choice.click();
    await simulator.stepButton('Next').click();
    await expect.poll(() => simulator.frame()).toBeGreaterThan(asked);
    expect(await boxOf(simulator.stage)).toEqual(stage);
    await expect(simulator.captionText).toBeInViewport();
  });
}

test('on a phone the takeaway closes the inspector, and nothing has an outline under it', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/kafka/follower-leaves-the-isr/metrics');
  const outline = simulator.marks('outline');
  await expect(outline).not.toHaveCount(0);
  await simulator.tab('Why');
  await page.locator('#next-button').press('Enter');
  await expect(page.getByTestId('try-it')).toBeVisible();
  await simulator.tab('Why');
  await page.locator('#next-button').press('Enter');
  await expect(simulator.caption).toContainText('Takeaway:');
  await expect(page.getByRole('tablist')).toBeHidden();
  await expect(outline).toHaveCount(0);
});

test('on a phone nothing covers the stage or leaves the screen', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });

  await test.step('on a phone the inspector is a sheet that keeps the buttons', async () => {
    await simulator.open(ASKED);
    await simulator.tab('Events');
    await expect(simulator.inspector).toBeInViewport({ ratio: 1 });
    await expect(simulator.stage).toBeInViewport({ ratio: 0.7 });
    await expect(simulator.stepButton('Next')).toBeInViewport({
      ratio: 1,
    });
    expect(await violations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Close the inspector' }).click();
    await page.locator('#next-button').click();
    await expect(page.locator('.choices')).toBeVisible();
  });

  await test.step('on a phone a message covers neither stage nor timeline', async () => {
    await simulator.open(ASKED);
    await simulator.press('b');
    const message = await boxOf(
      page.locator('[role="status"][data-testid="message"]').locator('div'),
    );
    expect(message.bottom).toBeLessThanOrEqual((await boxOf(simulator.stage)).top);
  });

  await test.step('on a phone the ring of every message is whole', async () => {
    await simulator.open('#/kafka/stale-fetch-response/24');
    const messages = simulator.stage.locator('[role="button"][data-group="messages"]');
    await expect(messages).not.toHaveCount(0);
    for (const message of await messages.all()) {
      await message.focus();
      const { left, right } = await boxOf(message.locator('> rect'));
      expect(left).toBeGreaterThanOrEqual(0);
      expect(right).toBeLessThanOrEqual(390);
    }
  });
});

test('bars and messages leave the stage and the branches in view', async ({ simulator, page }) => {
  await test.step('the experiment has its choices in view', async () => {
    await simulator.open();
    await page.locator('#next-button').click();
    await expect(page.locator('.choices')).toBeInViewport({ ratio: 1 });
  });

  await test.step('the controls on the stage and the branches stay in view', async () => {
    await simulator.open(ASKED);
    for (const number of [1, 2, 3]) {
      await simulator.press('b');
      await expect(simulator.title).toContainText(`Branch ${number}`);
    }
    await expect(page.getByLabel(/^Branches/)).toBeInViewport({ ratio: 1 });
    const controls = page.getByTestId('controls').getByRole('button');
    await expect(controls).not.toHaveCount(0);
    for (const control of await controls.all()) await expect(control).toBeInViewport({ ratio: 1 });
  });

  await test.step('a message leaves the stage in sight', async () => {
    await simulator.open(ASKED);
    await simulator.more('Branch here');
    const message = page.locator('[role="status"][data-testid="message"]').locator('div');
    for (const width of [1280, 1024]) {
      await page.setViewportSize({ width, height: 720 });
      await expect
        .poll(async () => (await boxOf(simulator.stage)).top - (await boxOf(message)).bottom)
        .toBeGreaterThanOrEqual(0);
    }
  });

  await test.step('a click outside a message dismisses it', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await simulator.open(ASKED);
    await simulator.more('Branch here');
    const message = page.locator('[role="status"][data-testid="message"]');
    await message.getByText('Started a branch').click();
    await expect(message).not.toBeEmpty();
    await simulator.tab('Story');
    await expect(message).toBeEmpty();
  });
});

test('long texts fit the side column', async ({ simulator, page }) => {
  await test.step('the side column has room for the whole title', async () => {
    await simulator.open('#/kafka/two-truncation-rounds/76');
    for (const width of [1366, 1280, 1200, 1024]) {
      await page.setViewportSize({ width, height: 720 });
      await expect.poll(() => cutOff(simulator.title)).toBe(0);
      expect(await simulator.title.evaluate((node) => node.scrollHeight - node.clientHeight)).toBe(
        0,
      );
    }
  });

  await page.setViewportSize({ width: 1280, height: 720 });

  await test.step('describe has two lines, which scroll or wrap in the panel', async () => {
    await simulator.open('#/kafka/two-truncation-rounds/76');
    await simulator.tab('Client view');
    const lines = page.getByTestId('describe');
    expect(await cutOff(lines)).toBe(0);
    await page.getByLabel('Wrap lines').uncheck();
    expect(await lines.evaluate((node) => node.clientHeight)).toBeLessThan(60);
    expect(await cutOff(page.getByRole('tabpanel'))).toBe(0);
    await lines.press('ArrowLeft');
    await page.getByLabel('Wrap lines').check();
    expect(await cutOff(lines)).toBe(0);
    expect(await simulator.frame()).toBe(76);
  });

  await test.step('the story keeps the current step in view', async () => {
    await simulator.open('#/kafka/frozen-leader/0');
    await simulator.tab('Story');
    await simulator.press('End');
    await expect(simulator.caption).toBeInViewport();
  });
});
