import { COURSE } from '#content/course/order';
import { violations, violationsInBothThemes } from './axe';
import { expect, test, type SimulatorPage } from './simulator-page';

const VIEW = '?view=space-time';

/** Opens a frame in the space-time view and waits for the diagram. */
async function openSpaceTime(simulator: SimulatorPage, place: string): Promise<void> {
  await simulator.open(`#/${place}${VIEW}`);
  await expect(diagram(simulator)).toBeVisible();
  await simulator.idle();
}

function diagram({ page }: SimulatorPage) {
  return page.locator('svg.space-time').first();
}

for (const colorScheme of ['dark', 'light'] as const) {
  test.describe(`in ${colorScheme}`, () => {
    test.use({ colorScheme });

    test('prints black on white, the window or the whole run', async ({
      simulator,
      browserName,
    }) => {
      const { page } = simulator;
      await page.addInitScript(() => {
        window.print = () => {
          document.documentElement.dataset['printed'] = 'yes';
        };
      });
      await openSpaceTime(simulator, 'kafka/leader-crash/38');
      await page.emulateMedia({ media: 'print', colorScheme });
      const paper = await page.evaluate(() => ({
        body: getComputedStyle(document.body).backgroundColor,
        ground: getComputedStyle(document.querySelector('.space-time-view') ?? document.body)
          .getPropertyValue('--stage')
          .trim(),
        others: [
          ...document.querySelectorAll('header, [data-testid="caption"], [data-timeline], .switch'),
        ].filter((element) => element.getClientRects().length > 0).length,
      }));
      expect(paper).toEqual({ body: 'rgb(255, 255, 255)', ground: '#fff', others: 0 });
      await expect(diagram(simulator)).toBeVisible();
      const image = await page.screenshot();
      expect(await darkPart(page, image.toString('base64'))).toBeLessThan(0.12);
      expect(await darkPart(page, image.toString('base64'))).toBeGreaterThan(0.002);
      await page.emulateMedia({ media: 'screen', colorScheme });
      await page.getByRole('button', { name: 'Print whole run' }).click();
      await expect(page.locator('html')).toHaveAttribute('data-printed', 'yes');
      await page.emulateMedia({ media: 'print', colorScheme });
      const strips = page.locator('svg.space-time:visible');
      expect(await strips.count()).toBe(5);
      await expect(strips.last()).toHaveAttribute('data-to', '75');
      await page.evaluate(() => dispatchEvent(new Event('afterprint')));
      await page.emulateMedia({ media: 'screen', colorScheme });
      await expect(page.locator('svg.space-time')).toHaveCount(1);
    });
  });
}

/** Part of an image's pixels that are dark. */
async function darkPart(page: SimulatorPage['page'], base64: string): Promise<number> {
  return await page.evaluate(async (data) => {
    const image = new Image();
    image.src = `data:image/png;base64,${data}`;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = image.width;
    canvas.height = image.height;
    const context = canvas.getContext('2d');
    if (context === null) return 1;
    context.drawImage(image, 0, 0);
    const { data: pixels } = context.getImageData(0, 0, image.width, image.height);
    let dark = 0;
    for (let at = 0; at < pixels.length; at += 4) {
      const sum = (pixels[at] ?? 0) + (pixels[at + 1] ?? 0) + (pixels[at + 2] ?? 0);
      if (sum < 240) dark += 1;
    }
    return dark / (pixels.length / 4);
  }, base64);
}

test('the view moves the playhead and shares the selection', async ({ simulator, page }) => {
  await test.step('a click and a drag move the one playhead, and pages turn with the keys', async () => {
    await openSpaceTime(simulator, 'kafka/leader-crash/12');
    const box = await diagram(simulator).boundingBox();
    if (box === null) throw new Error('no diagram');
    const y = box.y + box.height - 20;
    await page.mouse.move(box.x + box.width * 0.35, y);
    await page.mouse.down();
    await simulator.idle();
    const first = await simulator.frame();
    await page.mouse.move(box.x + box.width * 0.8, y, { steps: 8 });
    await simulator.idle();
    const second = await simulator.frame();
    await page.mouse.up();
    await simulator.idle();
    expect(second).toBeGreaterThan(first + 2);
    await expect(simulator.captionText).not.toBeEmpty();
    const from = Number(await diagram(simulator).getAttribute('data-from'));
    await simulator.press('ArrowRight', 12);
    expect(await simulator.frame()).toBe(second + 12);
    await expect
      .poll(async () => Number(await diagram(simulator).getAttribute('data-from')))
      .toBeGreaterThan(from);
  });

  await test.step('what is selected here is selected on the stage, and why answers', async () => {
    await openSpaceTime(simulator, 'kafka/leader-crash/21');
    await page.getByRole('button', { name: /^broker 2: / }).click();
    await expect(simulator.why).toContainText('Selected: broker 2');
    await page.keyboard.press('s');
    await expect(page.getByRole('button', { name: /^Broker 2/ }).first()).toHaveAttribute(
      'aria-pressed',
      'true',
    );
    await page.keyboard.press('s');
    await page.keyboard.press('Escape');
    // A message that is on its way here.
    const reply = page.getByRole('button', {
      name: /^FetchReply from broker 1 to broker 3 \(1 record/,
    });
    await reply.focus();
    await page.keyboard.press('Enter');
    await simulator.idle();
    await expect(reply).toHaveAttribute('aria-pressed', 'true');
    await expect(simulator.why).toContainText('from broker 1 to broker 3');
    // A change that comes later: the playhead goes there.
    await simulator.open(`#/kafka/leader-crash/33${VIEW}`);
    await page.getByRole('button', { name: /^Metadata record 5: 1 fenced/ }).click();
    await simulator.idle();
    expect(await simulator.frame()).toBe(34);
    await expect(simulator.sentence).toContainText('broker 1');
  });
});

for (const id of COURSE)
  test(`the marks of ${id} have their visible words in their names`, async ({
    simulator,
    page,
  }) => {
    await openSpaceTime(simulator, `kafka/${id}/0`);
    for (const key of ['Home', 'End']) {
      await simulator.press(key);
      expect(await violations(page, { within: 'svg.space-time' }), key).toEqual([]);
    }
  });

test('the view is accessible, and works on a phone', async ({ simulator, page }) => {
  await test.step('axe finds nothing, on a desktop or on a phone', async () => {
    await openSpaceTime(simulator, 'kafka/leader-crash/38');
    expect(await violationsInBothThemes(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    await simulator.idle();
    expect(await violations(page), 'phone').toEqual([]);
  });

  await test.step('on a phone time runs downwards, a tap goes there, and the sentence stays', async () => {
    await openSpaceTime(simulator, 'kafka/leader-crash/30');
    const box = await diagram(simulator).boundingBox();
    if (box === null) throw new Error('no diagram');
    // Between the lines, where there is no mark.
    await page.mouse.click(box.x + 118, box.y + box.height - 14);
    await simulator.idle();
    const low = await simulator.frame();
    await simulator.open(`#/kafka/leader-crash/30${VIEW}`);
    await page.mouse.click(box.x + 118, box.y + 74);
    await simulator.idle();
    expect(await simulator.frame()).toBeLessThan(low);
    await expect(simulator.captionText).toBeInViewport();
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide).toBeLessThanOrEqual(390);
  });
});
