import type { Locator } from '@playwright/test';
import { ARTBOARDS } from '#drawing/stage/artboards/artboards';
import { COURSE } from '#content/course/order';
import { present } from './presentation';
import { expect, test } from './simulator-page';

async function boxOf(part: Locator): Promise<DOMRect> {
  return await part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);
}

test('on a phone the stage, the menu and the branches fit', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });

  await test.step('a phone keeps the bars, the lag ring and the controller', async () => {
    await simulator.open('#/kafka/slow-follower/before');
    await expect(simulator.marks('lag')).toBeInViewport();
    await simulator.open('#/kafka/slow-follower/38');
    for (const testId of ['progress-2', 'progress-3', 'isr'])
      await expect(simulator.stage.getByTestId(testId)).toBeInViewport();
    await expect(simulator.drawn('isr 0')).toContainText('min 2');
    await expect(simulator.drawn('rule values')).toContainText(/14\.1\ss.*10\ss/);
    await expect(simulator.drawn('rule values')).toBeInViewport();
    await simulator.inspect(simulator.stage.getByTestId('controller'));
    await expect(simulator.why.getByTestId('internals')).toContainText('record 3');
    await page.getByRole('button', { name: 'Close the inspector' }).click();
  });

  await test.step('the smallest words have 11 px on a short phone', async () => {
    await page.setViewportSize({ width: 390, height: 700 });
    const scaleOf = (text: Element) => (text as SVGTextElement).getScreenCTM()?.a ?? 0;
    const label = simulator.stage.locator('text', { hasText: 'Fetched by' });
    await expect
      .poll(async () => (await label.evaluate(scaleOf)) * ARTBOARDS.square.small)
      .toBeGreaterThanOrEqual(11);
    await page.setViewportSize({ width: 390, height: 844 });
  });

  await test.step('the timeline and the way to the sandbox are in view', async () => {
    await simulator.open('#/kafka/follower-leaves-the-isr/14');
    await expect(page.getByRole('button', { name: 'Play (Space)' })).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('slider')).toBeInViewport({ ratio: 0.5 });
    await expect(page.getByRole('button', { name: 'Sections of the site' })).toBeInViewport({
      ratio: 1,
    });
  });

  await test.step('on a phone the menu has the top bar’s actions, and rows are high enough for a thumb', async () => {
    await simulator.open('#/kafka/slow-follower/38');
    await page.getByRole('button', { name: 'More actions' }).click();
    for (const name of ['Share', 'Present']) {
      const item = page.getByTestId('more-menu').getByRole('button', { name });
      await expect(item).toBeInViewport({ ratio: 1 });
      expect((await boxOf(item)).height).toBeGreaterThanOrEqual(44);
    }
    const row = await simulator.learnRow('dead-follower');
    expect((await boxOf(row)).height).toBeGreaterThanOrEqual(44);
    await row.click();
    await expect(simulator.title).toContainText('removes a crashed follower');
  });

  await test.step('on a phone a branch has its list of runs in the sheet, and nothing scrolls sideways', async () => {
    await simulator.open('#/minikafka/shrink-recover-fence/4');
    await simulator.press('b');
    await simulator.tab('Story');
    const runs = page.getByLabel(/^Branches/);
    await expect(runs).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
});

test('a tablet and a narrow panel show everything whole', async ({ simulator, page }) => {
  await test.step('on a portrait tablet the stage, the caption and the timeline are all in view', async () => {
    await page.setViewportSize({ width: 768, height: 1024 });
    await simulator.open('#/kafka/slow-follower/38');
    for (const part of [
      simulator.stage,
      simulator.captionText,
      page.getByRole('button', { name: 'Play (Space)' }),
    ])
      await expect(part).toBeInViewport({ ratio: 1 });
    await expect(simulator.timeline).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(768);
  });

  await test.step('what was compared for several brokers is seen whole in the narrow panel', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await simulator.open('#/minikafka/min-insync/18');
    await simulator.tab('Why');
    const table = page.getByRole('table', { name: /^Values compared by/ });
    await expect(table.getByRole('columnheader')).toHaveText(['broker 2', 'broker 3']);
    await expect(table.getByRole('cell')).toHaveCount(6);
    const panel = await page.getByRole('tabpanel').boundingBox();
    const box = await table.boundingBox();
    expect(box?.width ?? 0).toBeGreaterThan(0);
    expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(
      (panel?.x ?? 0) + (panel?.width ?? 0),
    );
  });
});

for (const route of [...COURSE.map((id) => `kafka/${id}`), 'sandbox', 'sandbox/cluster']) {
  test(`a phone shows the whole stage of ${route}, with its caption and Next`, async ({ page }) => {
    for (const height of [844, 664]) {
      await page.setViewportSize({ width: 390, height });
      await page.goto(`./#/${route}`);
      for (const part of ['stage', 'caption-text', 'step-buttons'])
        await expect(page.getByTestId(part), part).toBeInViewport({ ratio: 0.99 });
    }
  });
}

test('on a phone a menu and its submenu cover no part of their broker', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/sandbox');
  await page.getByTestId('controls').waitFor({ state: 'attached' });
  for (const id of [1, 2, 3]) {
    const broker = simulator.stage.getByTestId(`broker-${id}`);
    await broker.click({ position: { x: 60, y: 20 } });
    await page.getByRole('button', { name: `More for broker ${id}` }).click();
    await page.getByRole('menuitem', { name: 'Disconnect from' }).click();
    const row = await boxOf(broker);
    for (const testId of ['menu', 'submenu']) {
      const { y, height } = await boxOf(page.getByTestId(testId));
      expect(y >= row.y + row.height || y + height <= row.y, `${testId} of broker ${id}`).toBe(
        true,
      );
    }
    await page.keyboard.press('Tab');
  }
});

for (const width of [1366, 390]) {
  test(`at ${width} px a sandbox’s first branch leaves the stage in place`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize({ width, height: 844 });
    await page.goto('./#/sandbox');
    await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s+[1-9]/);
    await simulator.press('Home');
    const before = await boxOf(simulator.stage);
    await simulator.press('b');
    await simulator.tab('Story');
    await expect(page.getByLabel(/^Branches/)).toBeInViewport({ ratio: 1 });
    expect(await boxOf(simulator.stage)).toEqual(before);
  });
}

test('a presentation’s toolbar is clear of the stage and the steps', async ({
  simulator,
  page,
}) => {
  await present(simulator, '#/kafka/follower-leaves-the-isr/14');
  const buttons = await page.getByRole('toolbar', { name: 'Presenting' }).getByRole('button').all();
  const [stage, step] = [await boxOf(simulator.stage), await boxOf(page.getByText(/^Step \d+ of/))];
  expect(buttons).toHaveLength(8);
  for (const { top, bottom, left } of await Promise.all(buttons.map(boxOf))) {
    expect(top).toBeGreaterThanOrEqual(stage.bottom);
    expect(left >= step.right || bottom <= step.top).toBe(true);
  }
});

test('at every size, the stage is in view with its control, and Next is within five Tabs', async ({
  simulator,
  page,
}) => {
  const next = page.locator('#next-button');
  const lesson = '#/kafka/follower-leaves-the-isr';
  await simulator.open(`${lesson}/lagging`);
  for (
    let tabs = 0;
    tabs < 5 && (await page.locator('#next-button:focus').count()) === 0;
    tabs += 1
  )
    await page.keyboard.press('Tab');
  await expect(next).toBeFocused();
  for (const [place, control] of [
    ['lagging', next],
    ['try', page.locator('[data-testid="try-it"] input[type="range"]')],
  ] as const) {
    await simulator.open(`${lesson}/${place}`);
    for (const [width, height] of [
      [390, 844],
      [844, 390],
      [640, 360],
      [768, 1024],
      [1200, 1920],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const part of [simulator.stage, control])
        await expect(part, `${place} at ${width}`).toBeInViewport({ ratio: 0.99 });
    }
  }
});

for (const route of [
  '',
  'library',
  'chapter',
  'teach',
  'playlists',
  'playlists/talk-15',
  'handout/talk-15',
  'homework',
  'grade',
  'drills',
  'your-cluster',
  'check',
  'logs',
  'kafka/slow-follower',
  'minikafka/min-insync',
]) {
  test(`the primary button of #/${route} is within five Tabs`, async ({ simulator, page }) => {
    await simulator.open(`#/${route}`);
    if (route === 'homework') {
      await page.getByRole('checkbox').first().check();
      await page.reload();
    }
    await expect(page.locator('.primary').first()).toBeEnabled();
    const focused = page.locator('.primary:focus');
    for (let tabs = 0; tabs < 5 && (await focused.count()) === 0; tabs += 1)
      await page.keyboard.press('Tab');
    await expect(focused).toBeVisible();
  });
}

test('an article’s primary button is two Tabs after its skip link', async ({ page }) => {
  await page.goto('./learn/leader-failover/');
  for (const key of ['Tab', 'Enter', 'Tab', 'Tab']) await page.keyboard.press(key);
  await expect(page.locator('a.primary')).toBeFocused();
  await expect(page).toHaveURL(/learn\/leader-failover/);
});

test('a drill’s second Tab skips to its choices, or to its primary button once that is enabled', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/drills/a-burst-of-errors');
  const skip = async () => {
    await page.getByRole('heading', { level: 1 }).focus();
    await simulator.press('Tab', 2);
    await expect(page.getByRole('button', { name: 'Skip to your answer' })).toBeInViewport();
    await page.keyboard.press('Enter');
  };
  await expect(page.locator('.primary')).toBeDisabled();
  await skip();
  await expect(page.getByRole('button', { name: /^A broker has/ })).toBeFocused();
  await page.getByText('Nothing is wrong').click();
  await skip();
  await expect(page.locator('.primary')).toBeFocused();
});

test('Escape and a click elsewhere close the folded navigation', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/kafka/slow-follower');
  const toggle = page.getByRole('button', { name: 'Sections of the site' });
  const teach = page.getByRole('link', { name: 'Teach' });
  await toggle.click();
  await teach.press('Escape');
  await expect(teach).toBeHidden();
  await expect(toggle).toBeFocused();
  await toggle.click();
  await expect(teach).toBeVisible();
  await simulator.title.click();
  await expect(teach).toBeHidden();
  await toggle.click();
  await teach.click();
  await simulator.expectHash('#/teach');
});

test('a phone shows how to act in the sandbox', async ({ simulator, page }) => {
  await simulator.open('#/sandbox');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.getByText(/^Tap a broker/)).toBeInViewport({ ratio: 1 });
});

test('sideways, the home page’s player and a drill’s replay fit with their play buttons', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 844, height: 390 });
  const expectFit = async (player: Locator) => {
    const play = player.getByRole('button', { name: /^Play/ });
    await play.waitFor();
    await player.evaluate((node) => {
      node.scrollIntoView();
    });
    const stage = player.locator('.stage').first();
    for (const part of [stage, play]) await expect(part).toBeInViewport({ ratio: 0.99 });
    expect((await boxOf(stage)).height).toBeGreaterThan(260);
  };
  await simulator.open('#/');
  await page.setViewportSize({ width: 844, height: 390 });
  const loop = page.getByTestId('loop').first();
  await loop.scrollIntoViewIfNeeded();
  await expect(loop.locator('[data-key="controller card"]')).toBeInViewport();
  await expect(loop.getByRole('slider')).toBeInViewport();
  await simulator.open('#/drills/a-burst-of-errors');
  await page.getByText('Nothing is wrong').click();
  await page.getByRole('button', { name: 'Show what happened' }).click();
  await expectFit(page.getByTestId('replay'));
});

test('a phone can pause a live run while the inspector covers the timeline', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/sandbox');
  await simulator.tab('Why');
  await simulator.stepButton('Pause').click();
  await expect(simulator.stepButton('Play')).toBeInViewport({ ratio: 1 });
  // Sideways, the timeline and its own button stay in view.
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(simulator.stepButton('Play')).toBeHidden();
});
