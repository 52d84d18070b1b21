import { COURSE } from '#content/course/order';
import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { expect, test } from './simulator-page';

test('the high watermark is dragged to a guess, which stays beside the answer', async ({
  simulator,
  page,
}) => {
  await simulator.enableAnimation();
  await simulator.open('#/kafka/how-a-record-is-committed/17');
  const handle = await boxOf(page.getByTestId('guess-handle').locator('rect'));
  const record = await boxOf(simulator.drawn('record 0 0 1'));
  await page.mouse.move(handle.x + handle.width / 2, handle.y + 10);
  await page.mouse.down();
  await page.mouse.move(record.right, handle.y + 10, { steps: 3 });
  await page.mouse.up();
  await expect(simulator.caption).toContainText('Answer: 2.');
  await expect(simulator.stage).toContainText('High watermark 2');
  await expect(page.getByTestId('ghost')).toHaveText('✗ Your guess: 1');
  expect(await violationsInBothThemes(page)).toEqual([]);
});

test('a guess is readable while brokers are marked, and Next submits it', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/leader-failover/unavailable');
  await simulator.stepButton('Next').click();
  const scope = { within: '#prediction' };
  await page.getByTestId('guess-broker-2').click();
  const submit = simulator.caption.getByRole('button', { name: 'Guess {2}' });
  await submit.hover();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.getByTestId('guess-broker-2').click();
  await expect(submit).toBeHidden();
  expect(await violationsInBothThemes(page, scope)).toEqual([]);
  await page.getByTestId('guess-broker-3').click();
  await simulator.stepButton('Next').click();
  await expect(page.getByTestId('guess-verdict')).toContainText('{3}');
  expect(await violationsInBothThemes(page)).toEqual([]);
});

test('an article answers a guess, hides its Try it’s rule, and prints everything', async ({
  page,
  browserName,
}) => {
  await page.goto('learn/log-truncation/');
  const step = page.getByText('No rule was broken').first();
  const rule = page.getByText('Whatever no follower has fetched goes down');
  for (const text of [step, rule]) await expect(text).toBeHidden();
  // Playwright cannot emulate media in Firefox.
  if (browserName !== 'firefox') {
    await page.emulateMedia({ media: 'print' });
    for (const text of [step, rule]) await expect(text).toBeVisible();
    await page.emulateMedia({ media: 'screen' });
  }
  await page.getByRole('button', { name: 'no leader' }).click();
  await expect(
    page.getByText('The controller has no idea what was acknowledged').filter({ visible: true }),
  ).toHaveCount(1);
  await expect(step).toBeVisible();
  await expect(page.getByText('Common misconception:').first()).toBeAttached();
  await page.locator('figure[data-try]').scrollIntoViewIfNeeded();
  await page.getByRole('button', { name: 'Show all' }).click();
  await expect(rule).toBeVisible();
});

for (const [width, height] of [
  [1280, 720],
  [1024, 768],
  [390, 844],
] as const)
  for (const id of COURSE)
    test(`no choice of ${id} is clipped at ${width}x${height}`, async ({ simulator, page }) => {
      await page.setViewportSize({ width, height });
      const choices = simulator.caption.locator('.choices button');
      const end = simulator.stepButton('Try it');

      await simulator.open(`#/kafka/${id}/0`);
      let questions = 0;
      while (!(await end.isVisible())) {
        const offered = await choices.all();
        for (const choice of offered) await expect.soft(choice, id).toBeInViewport({ ratio: 0.99 });
        if (offered.length > 0) questions += 1;
        await (offered[0] ?? simulator.stepButton('Next')).click();
        await simulator.idle();
      }
      expect(questions, id).toBeGreaterThan(0);
    });

/** The words on the stage and the page's buttons that overlap a lesson's control. */
function overlapsOf(control: Element) {
  const own = control.querySelector('.face')?.getBoundingClientRect();
  const words = control.closest('svg')?.querySelectorAll('text') ?? [];
  return [...words, ...document.querySelectorAll('button')]
    .filter((each) => !control.contains(each) && each.checkVisibility({ opacityProperty: true }))
    .filter((each) => {
      const { left, right, top, bottom } = each.getBoundingClientRect();
      // A text's box is taller than its letters.
      const slack = each.matches('text') ? 3 : 0;
      return (
        !own ||
        (left < own.right &&
          right > own.left &&
          top + slack < own.bottom &&
          bottom - slack > own.top)
      );
    })
    .map((each) => each.textContent);
}

for (const [width, height] of [
  [1280, 720],
  [1024, 768],
  [390, 844],
  [390, 664],
] as const)
  for (const id of COURSE)
    test(`${id} can be done on the stage at ${width}x${height}, and shows each verdict and caption whole`, async ({
      simulator,
      page,
    }) => {
      await page.setViewportSize({ width, height });
      const { caption } = simulator;
      const control = page.getByTestId('invited-control');
      const choices = caption.locator('.choices button');
      await simulator.open(`#/kafka/${id}/0`);
      let used = 0;
      while (!(await simulator.stepButton('Try it').isVisible())) {
        if (await choices.first().isVisible()) {
          await choices.last().click();
          await expect(page.getByTestId('guess-verdict')).toBeInViewport({ ratio: 0.99 });
        } else if (await control.isVisible()) {
          // The lowest phone's stage has no free place for every control.
          if (height > 664) expect.soft(await control.evaluate(overlapsOf), page.url()).toEqual([]);
          await control.click();
          used += 1;
        } else await simulator.stepButton('Next').click();
        await simulator.idle();
        if (await choices.first().isVisible()) continue;
        await expect.soft(simulator.captionText, page.url()).toBeInViewport({ ratio: 0.99 });
      }
      expect(used).toBeGreaterThan(0);
      expect(page.url()).toContain(`#/kafka/${id}/`);
    });

test('a phone shows the end of a caption with code or with the notice of a loss', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const step of [
    'minikafka/shrink-recover-fence/fence',
    'kafka/log-truncation/41',
    'minikafka/fence-a-stale-leader/late',
  ]) {
    await simulator.open(`#/${step}`);
    await expect(simulator.caption, step).toBeInViewport({ ratio: 0.99 });
  }
});

test('a guess makes way for the error that answers it', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/minikafka/two-ways-acks-all-fails/4');
  await simulator.stepButton('Next').click();
  await simulator.caption.getByRole('button', { name: '2', exact: true }).click();
  await expect(page.getByTestId('ghost')).toContainText('✗');
  await expect(simulator.stage.getByTestId('isr')).toHaveAccessibleName(/In-sync replicas: 1;/);
  const guess = await boxOf(page.getByTestId('ghost').locator('rect'));
  const error = await boxOf(simulator.stage.locator('text', { hasText: 'NOT_ENOUGH_REPLICAS' }));
  const gaps = [
    guess.top - error.bottom,
    error.top - guess.bottom,
    error.left - guess.right,
    guess.left - error.right,
  ];
  expect(Math.max(...gaps)).toBeGreaterThan(0);
});
