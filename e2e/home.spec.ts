import { violations, violationsInBothThemes } from './axe';
import { BLANK_PAGE } from './blank-page';
import { goBack, goForward } from './history';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';

test('a newcomer starts the course, and is offered the same step on the next visit @quick', async ({
  simulator,
  page,
}) => {
  const scenarioChunks: string[] = [];
  page.on('request', (request) => {
    if (request.url().includes('-scenarios-')) scenarioChunks.push(request.url());
  });
  await simulator.open('');
  await expect(page).toHaveTitle('See how Kafka replication works · isrscope');
  await expect(page.getByTestId('course').getByRole('link', { name: /^\d+ \w/ })).toHaveCount(17);
  await expect(page.getByTestId('home-cluster').locator('svg.stage')).toBeVisible();
  expect(scenarioChunks).not.toEqual([]);
  expect(scenarioChunks.filter((url) => !url.includes('kafka-k0-'))).toEqual([]);
  expect(await violationsInBothThemes(page)).toEqual([]);

  // Neither the cluster on the home page nor a look at the library counts as a visit.
  await simulator.library();
  expect(await violationsInBothThemes(page), 'library').toEqual([]);
  await goBack(page);
  await page.reload();
  await simulator.idle();
  await expect(page.getByTestId('resume')).toBeHidden();

  await page.getByRole('link', { name: 'Start the course' }).click();
  await expect(page).toHaveTitle('Leader and followers · isrscope');
  await simulator.idle();
  await simulator.press('PageDown');
  const frame = await simulator.frame();
  await goBack(page);
  await expect(page.getByTestId('resume')).toContainText('Leader and followers · Step 2 of');
  await expect(page.getByTestId('course').getByRole('img', { name: 'Started' })).toHaveCount(1);
  await goForward(page);
  await expect(simulator.title).toContainText('Leader and followers');

  await simulator.idle();
  await page.goto(`./${BLANK_PAGE}`);
  await simulator.open('');
  await expect(page.getByTestId('resume')).toContainText('Step 2 of');
  await simulator.resume();
  expect(await simulator.frame()).toBe(frame);
});

test('a search is kept in the URL, and Back returns to its results', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/library?q=KIP+101');
  const results = page.getByTestId('search-results').getByRole('link');
  await expect(results.and(page.locator('[data-scenario="cut-to-high-watermark"]'))).toContainText(
    'Kafka 4.4 with 1 older rule',
  );
  await page.getByRole('searchbox').fill('walrus');
  await expect(page.getByText('Nothing matches “walrus”.')).toBeVisible();
  await page.getByRole('button', { name: 'FENCED_LEADER_EPOCH' }).click();
  await simulator.expectHash('#/library?q=FENCED_LEADER_EPOCH');
  expect(await violations(page)).toEqual([]);
  await expect(results.first()).toHaveAttribute('href', '#/glossary/fenced-leader-epoch');
  await results.nth(1).click();
  await expect(simulator.title).toContainText('A deposed leader is fenced');
  await goBack(page);
  await expect(page.getByRole('searchbox')).toHaveValue('FENCED_LEADER_EPOCH');
  await expect(results.nth(1)).toBeFocused();
});

test('the home page plays its cluster, and leads to the chapter and the sandbox', async ({
  simulator,
  page,
}) => {
  await watchScheduling(page);
  await test.step('the chapter page leads to the experiment', async () => {
    await simulator.open('');
    await page.getByRole('link', { name: /^Chapter 6/ }).click();
    await expect(page.getByTestId('exercises').getByRole('button')).toHaveCount(3);
    await expect(page.locator('a[data-scenario="captured-set"]')).toBeVisible();
    expect(await violationsInBothThemes(page)).toEqual([]);
    await page.getByRole('link', { name: /^A write with acks=all is rejected/ }).click();
    await expect(simulator.stage).toContainText('NOT_ENOUGH_REPLICAS');
  });

  await test.step('the cluster on the home page plays until it is paused', async () => {
    await simulator.enableAnimation();
    await simulator.open('');
    const stage = page.getByTestId('home-cluster').locator('svg.stage');
    const start = await stage.innerHTML();
    await expect.poll(() => stage.innerHTML()).not.toBe(start);
    await page.getByRole('button', { name: 'Pause' }).click();
    await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
    const paused = await stage.innerHTML();
    await expectAtRest(page);
    expect(await stage.innerHTML()).toBe(paused);
    await page.getByRole('button', { name: 'Play' }).click();
    await expect.poll(() => stage.innerHTML()).not.toBe(paused);
    await page.getByRole('button', { name: 'Open the sandbox' }).click();
    await expect(page.getByTestId('sandbox-bar')).toBeVisible();
  });
});
