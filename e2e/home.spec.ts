import type { Route } from '@playwright/test';
import { COURSE } from '#content/course/order';
import { violations, violationsInBothThemes } from './axe';
import { BLANK_PAGE } from './blank-page';
import { paste } from './paste';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';

test('a newcomer starts the course, and is offered the same step on the next visit', async ({
  simulator,
  page,
}) => {
  const scenarioChunks: string[] = [];
  page.on('request', (request) => {
    if (request.url().includes('-scenarios-')) scenarioChunks.push(request.url());
  });
  await simulator.open('');
  await expect(page).toHaveTitle('See how Kafka replication works · isrscope');
  await expect(page.getByTestId('home-cluster').locator('svg.stage')).toBeVisible();
  await expect(page.getByTestId('loop').locator('svg.stage')).toHaveCount(4);
  expect(scenarioChunks).not.toEqual([]);
  expect(scenarioChunks.filter((url) => !/kafka-(course|1)-/.test(url))).toEqual([]);
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.getByRole('button', { name: 'Crash the leader' }).click();

  // Neither the run on the home page nor a look at Learn counts as a visit.
  await simulator.openLearn();
  await expect(page.getByTestId('course').getByRole('link', { name: /Lesson \d+ ·/ })).toHaveCount(
    COURSE.length,
  );
  expect(await violationsInBothThemes(page), 'Learn').toEqual([]);
  await page.goBack();
  await page.reload();
  await simulator.idle();
  await expect(page.getByTestId('resume')).toBeHidden();

  await page.getByRole('link', { name: 'Start the course' }).click();
  await expect(page).toHaveTitle('Leader and followers · isrscope');
  await simulator.idle();
  await simulator.press('PageDown');
  const frame = await simulator.frame();
  await page.goBack();
  await expect(page.getByTestId('resume')).toContainText('Leader and followers · Step 2 of');
  await page.goForward();
  await expect(simulator.title).toContainText('Leader and followers');

  await simulator.idle();
  await page.goto(`./${BLANK_PAGE}`);
  await simulator.open('');
  await expect(page.getByTestId('resume')).toContainText('Step 2 of');
  await simulator.resume();
  expect(await simulator.frame()).toBe(frame);
  await simulator.openLearn();
  await expect(page.getByTestId('course').getByRole('img', { name: 'Started' })).toHaveCount(1);
});

test('a click before the application has loaded also plays the lesson', async ({
  simulator,
  page,
}) => {
  const held: Route[] = [];
  await page.route('**/assets/index-*.js', (route) => void held.push(route));
  await page.goto('./', { waitUntil: 'commit' });
  await page.locator('#still-home').getByRole('link', { name: 'Start the course' }).click();
  await expect.poll(() => held).toHaveLength(1);
  await held[0]?.continue();
  await expect(simulator.title).toContainText('Leader and followers');
});

test('a search is kept in the URL, and Back returns to its results', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/library?q=KIP+101');
  const results = page.getByTestId('search-results').getByRole('link');
  await expect(
    results.and(page.locator('[data-scenario="truncation-to-high-watermark"]')),
  ).toContainText('Kafka 4.4 with 1 older rule');
  await page.getByRole('searchbox').fill('walrus');
  await expect(page.getByText('Nothing matches “walrus”.')).toBeVisible();
  await page.getByRole('searchbox').fill('FENCED_LEADER_EPOCH');
  await simulator.expectHash('#/library?q=FENCED_LEADER_EPOCH');
  await expect(results.first()).toHaveAttribute('href', './messages/FENCED_LEADER_EPOCH/');
  expect(await violations(page)).toEqual([]);
  // The known message has three links.
  await expect(results.nth(3)).toHaveAttribute('href', '#/glossary/fenced-leader-epoch');
  await results.nth(4).click();
  await expect(simulator.title).toContainText('Two leaders for one partition');
  await page.goBack();
  await expect(page.getByRole('searchbox')).toHaveValue('FENCED_LEADER_EPOCH');
  await expect(results.nth(4)).toBeFocused();
});

test('the home page leads to the chapter, and Learn lists the course', async ({
  simulator,
  page,
}) => {
  await test.step('the chapter page leads to the experiment', async () => {
    await simulator.open('');
    await page.getByRole('link', { name: /chapter 6/ }).click();
    await expect(page.getByTestId('exercises').getByRole('button')).toHaveCount(3);
    await expect(page.locator('a[data-scenario="isr-captured-at-append"]')).toBeVisible();
    expect(await violationsInBothThemes(page)).toEqual([]);
    await page.getByRole('link', { name: 'The leader appends “one”' }).click();
    await expect(simulator.stage).toContainText('one');
  });

  await test.step('every lesson has a picture, and the first is marked', async () => {
    await page.setViewportSize({ width: 1440, height: 810 });
    await simulator.open('#/learn');
    const course = page.getByTestId('course');
    await expect(course.getByRole('listitem').locator('svg.stage')).toHaveCount(COURSE.length);
    await expect(course.getByRole('list').first()).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('library').locator('.primary')).toHaveText(['Start lesson 1']);
    await expect(course.locator('[aria-current]')).toContainText('Leader and followers');
    await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
    await expect(page.getByTestId('goals')).toBeVisible();
  });
});

test('a visitor loses an order and then saves it, with one key', async ({ simulator, page }) => {
  await watchScheduling(page);
  await simulator.open('');
  const order = page.getByTestId('order');
  await expect(order).toContainText('is saved');
  const primary = page.getByTestId('home').locator('.primary').and(page.locator(':not(figure *)'));
  await expect(primary).toHaveText(['Crash the leader']);
  await page.getByRole('button', { name: 'Crash the leader' }).press('Enter');
  await expect(order).toContainText(/is lost\s+No copy is left/);
  await expect(page.getByRole('img', { name: 'Broker 1 has the orders a, b, c.' })).toBeVisible();
  await expect(primary).toHaveText(['Now wait for the copies']);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('radio', { name: 'in-sync copies' })).toBeChecked();
  await expect(order).toContainText('is not confirmed yet');
  await page.keyboard.press('Enter');
  await expect(order).toContainText(/is saved\s+The retry/);
  await expect(primary).toHaveText(['Start the course']);
  await page.getByRole('radio', { name: 'the leader' }).check();
  await expect(order).toContainText(/is saved\s+Only broker 1/);
  await expectAtRest(page);
});

test('the first screen has the whole experiment', async ({ simulator, page }) => {
  await simulator.open('');
  await expect(page.getByTestId('loop').first().locator('svg.stage')).toBeAttached();
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size);
    for (const part of [
      page.getByTestId('home-cluster'),
      page.getByRole('button', { name: 'Crash the leader' }),
      page.getByRole('group', { name: 'Your app waits for' }),
      page.getByRole('link', { name: /^Invent Kafka/ }),
      page.getByRole('link', { name: /^How a follower leaves/ }),
      page.getByRole('link', { name: /MiniKafka book/ }),
    ])
      await expect(part).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('loop').first()).not.toBeInViewport();
  }
});

test('each of the four loops can be scrubbed to its outcome, and leads to its lesson', async ({
  simulator,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await watchScheduling(page);
  await simulator.open('');
  const things = page.getByTestId('four-things').getByRole('listitem');
  for (const [at, before, after, lesson] of [
    [0, /^(?!.*data-key="record )/s, /(data-key="record .*){3}/s, 'leader-and-followers'],
    [1, /High watermark 0/, /High watermark 1/, 'how-a-record-is-committed'],
    [2, /waiting for ISR/, /Add broker 3/, 'follower-leaves-the-isr'],
    [3, /^(?!.*FENCED)/s, /FENCED_LEADER_EPOCH/, 'deposed-leader-is-fenced'],
  ] as const) {
    const thing = things.nth(at);
    const drawn = () => thing.locator('svg.stage').evaluate(({ outerHTML }) => outerHTML);
    await thing.scrollIntoViewIfNeeded();
    await expect.poll(drawn).toMatch(after);
    await expectAtRest(page);
    await thing.getByRole('slider').press('Home');
    await expect.poll(drawn).toMatch(before);
    await expect(thing.getByRole('link')).toHaveAttribute('href', `#/kafka/${lesson}/0`);
  }
  await page.reload();
  await simulator.idle();
  await expect(page.getByTestId('resume')).toHaveCount(0);
});

test('a loop plays again and again while it is in view, until it is paused', async ({
  simulator,
  page,
}) => {
  await simulator.enableAnimation();
  await simulator.open('');
  const slider = page.getByTestId('loop').first().getByRole('slider');
  const position = async () => Number(await slider.inputValue());
  await slider.scrollIntoViewIfNeeded();
  await expect.poll(position, { intervals: [50] }).toBe(100);
  await expect.poll(position, { intervals: [50] }).toBeLessThan(100);
  await page.getByRole('button', { name: 'Pause: A follower fetches' }).click();
  await expect(page.getByRole('button', { name: 'Play: A follower fetches' })).toBeVisible();
});

test('a phone shows how to begin on Teach, and the three tools of Operate', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const [section, item] of [
    ['teach', 0],
    ['your-cluster', 2],
  ] as const) {
    await simulator.open(`#/${section}`);
    await expect(page.getByTestId(section).getByRole('listitem').nth(item)).toBeInViewport({
      ratio: 1,
    });
    expect(await violationsInBothThemes(page)).toEqual([]);
  }
});

test('the home page, Learn and the table of contents lead to the essay', async ({ page }) => {
  for (const path of ['./', './#/library', 'learn/']) {
    await page.goto(path);
    await page.getByRole('link', { name: /^Invent (Kafka’s replication|it yourself)/ }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Invent Kafka’s replication');
    await page.waitForLoadState();
  }
});

test('the search loads the essay with the first query, and leads to a section', async ({
  simulator,
  page,
}) => {
  const texts: string[] = [];
  page.on('request', (request) => {
    if (/virtual.essay/.test(request.url())) texts.push(request.url());
  });
  await simulator.open('#/library');
  await expect(page.getByTestId('course')).toBeVisible();
  expect(texts).toEqual([]);
  await page.getByRole('searchbox').fill('why not a majority');
  await page.getByRole('link', { name: 'Why not a majority?' }).click();
  await expect(page.getByRole('heading', { name: 'Why not a majority?' })).toBeInViewport();
  expect(texts).toHaveLength(1);
});

test('the reference and the search’s notice lead to what isrscope leaves out, in the page’s language', async ({
  page,
}) => {
  for (const [path, link, title] of [
    ['./#/reference', 'What does isrscope leave out?', 'What does isrscope leave out?'],
    ['./#/library?q=read_committed', /where to read on/, 'What does isrscope leave out?'],
    ['./?lang=zh#/library?q=分层存储', /延伸阅读/, 'isrscope 没有模拟哪些内容？'],
  ] as const) {
    await page.goto(path);
    await page.getByRole('link', { name: link }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
    await expect(page.locator('main a[href^="https://"]')).toHaveCount(3);
  }
  expect(await violationsInBothThemes(page)).toEqual([]);
});

test('a pasted link to a design opens the essay on this host', async ({ simulator, page }) => {
  const path = 'learn/invent/#design-3-1-stored-2-clean-controller-epochs-on-last-copy';
  await simulator.open('');
  await paste(page.locator('body'), `<https://host.example/${path}>.`);
  await expect(page).toHaveURL(path);
  await expect(page.locator('figure[data-essay=""]')).toBeInViewport();
});
