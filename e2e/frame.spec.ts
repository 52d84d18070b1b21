import { boxOf } from './box-of';
import { expect, test } from './simulator-page';

const LESSON = '#/kafka/follower-leaves-the-isr';

for (const [width, height, tag] of [
  [1366, 650, ''],
  [1024, 720, ''],
  [1920, 950, ''],
  [390, 664, ''],
  [844, 390, ''],
] as const)
  test(`at ${width}x${height} the stage keeps its place through a whole lesson${tag}`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await simulator.open(`${LESSON}/0`);
    const place = await boxOf(simulator.stage);
    const expectFrame = async () => {
      await simulator.idle();
      expect(await boxOf(simulator.stage), page.url()).toEqual(place);
      for (const part of [simulator.stage, simulator.timeline, page.getByTestId('step-buttons')])
        await expect(part, page.url()).toBeInViewport({ ratio: 0.99 });
    };
    const entries: string[] = [];
    while (!entries.at(-1)?.includes('Challenge:')) {
      const choice = simulator.caption.locator('.choices button').last();
      await ((await choice.isVisible()) ? choice : page.locator('#next-button')).click();
      await expectFrame();
      entries.push(await simulator.caption.innerText());
    }
    expect(entries.join()).toMatch(/Predict:.*Your guess.*Try it.*Takeaway:.*Challenge:/s);
    await simulator.command('crash', { Process: '2' });
    await expectFrame();
    await simulator.tab('Metrics');
    expect(await boxOf(simulator.stage)).toEqual(place);
  });

test('a step that plays shows only its name, and a line of the story leads back to its step', async ({
  simulator,
  page,
}) => {
  const story = page.getByTestId('story');
  await simulator.open(`${LESSON}/lagging`);
  await simulator.enableAnimation();
  await simulator.stepButton('Next').click();
  await expect(simulator.captionText).toHaveText('The leader proposes');
  await simulator.stepButton('Next').click();
  await expect(simulator.captionText).toContainText('AlterPartition');
  await expect(story).toContainText('3 more steps');
  await expect(story).not.toContainText('The write completes');

  await story.getByRole('button', { name: /^The lag grows/ }).press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(simulator.captionText).toContainText('Broker 3 loses its link');
  await expect(story.getByRole('button', { name: /^Broker 3 cannot fetch/ })).toHaveCount(0);
  await expect(simulator.caption).toBeFocused();
});

test('the sandbox opens with at most 22 controls outside the stage', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 810 });
  await simulator.open('#/sandbox');
  await expect(page.getByTestId('goals')).toBeVisible();
  const stage = 'section[aria-label="Stage"] *';
  const controls = page.locator(
    `:is(a, button, select, input, [role="slider"]):visible:not(${stage}, [data-testid="story-line"])`,
  );
  const names = await controls.evaluateAll((all) =>
    all.map((one) => one.ariaLabel ?? one.textContent),
  );
  expect(names.length, names.join(', ')).toBeLessThanOrEqual(22);
});
