import { violationsInBothThemes } from './axe';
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

test('the view moves the playhead, shares the selection and is accessible', async ({
  simulator,
  page,
}) => {
  await test.step('a click and a drag move the one playhead, and pages turn with the keys', async () => {
    await openSpaceTime(simulator, 'kafka/leader-crash/12');
    const box = await diagram(simulator).boundingBox();
    if (box === null) throw new Error('no diagram');
    const y = box.y + box.height - 20;
    await page.mouse.move(box.x + box.width * 0.35, y);
    await page.mouse.down();
    await simulator.idle();
    const first = await simulator.frame();
    await page.mouse.move(box.x + box.width * 0.8, y, { steps: 2 });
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
    expect(await violationsInBothThemes(page, { within: '.space-time-view' })).toEqual([]);
    // A change that comes later: the playhead goes there.
    await simulator.open(`#/kafka/leader-crash/33${VIEW}`);
    await page.getByRole('button', { name: /^Metadata record 5: 1 fenced/ }).click();
    await simulator.idle();
    expect(await simulator.frame()).toBe(34);
    await expect(simulator.sentence).toContainText('broker 1');
  });
});

test('the whole run is printed black on white, also from the dark theme', async ({
  simulator,
  page,
}) => {
  await page.addInitScript(() => {
    window.print = () => {
      document.documentElement.dataset['printed'] = 'yes';
    };
  });
  await page.emulateMedia({ colorScheme: 'dark' });
  await openSpaceTime(simulator, 'kafka/leader-crash/38');
  await page.getByRole('button', { name: 'Print whole run' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-printed', 'yes');
  await page.emulateMedia({ media: 'print' });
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
  await expect(page.locator('svg.space-time:visible').last()).toHaveAttribute('data-to', '75');
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect(page.locator('svg.space-time')).toHaveCount(1);
});
