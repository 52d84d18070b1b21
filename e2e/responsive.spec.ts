import { boxOf } from './box-of';
import { expect, test } from './simulator-page';

test('at other sizes the stage is in view with its control, and nothing scrolls sideways', async ({
  simulator,
  page,
}) => {
  for (const [place, control] of [
    ['lagging', page.locator('#next-button')],
    ['try', page.getByTestId('try-it').getByRole('slider')],
  ] as const) {
    await simulator.open(`#/kafka/follower-leaves-the-isr/${place}`);
    for (const [device, width, height] of [
      ['a phone on its side', 844, 390],
      ['a laptop at 200 % zoom', 640, 360],
      ['a tablet', 768, 1024],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const part of [simulator.stage, control])
        await expect(part, `${place} on ${device}`).toBeInViewport({ ratio: 0.99 });
      expect(await page.evaluate(() => document.documentElement.scrollWidth), device).toBe(width);
    }
  }
});

test('on a phone, the sheet, the messages and the menus leave the stage in view', async ({
  simulator,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/kafka/frozen-leader/resume');

  await test.step('the inspector is a sheet that keeps the buttons', async () => {
    await simulator.tab('Why');
    await expect(simulator.inspector).toBeInViewport({ ratio: 1 });
    await expect(simulator.stage).toBeInViewport({ ratio: 0.7 });
    await expect(simulator.stepButton('Next')).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Close the inspector' }).click();
  });

  await test.step('a message does not cover the stage, and a click elsewhere dismisses it', async () => {
    await simulator.press('b');
    const message = page.locator('[role="status"][data-testid="message"]');
    expect((await boxOf(message.locator('div'))).bottom).toBeLessThanOrEqual(
      (await boxOf(simulator.stage)).top,
    );
    await page.getByRole('button', { name: 'More actions' }).click();
    await expect(message).toBeEmpty();
  });

  await test.step('the menu has the top bar’s actions', async () => {
    for (const name of ['Share', 'Present'])
      await expect(page.getByTestId('more-menu').getByRole('button', { name })).toBeInViewport({
        ratio: 1,
      });
    await page.keyboard.press('Escape');
  });

  await test.step('the navigation unfolds, and Escape folds it', async () => {
    const toggle = page.getByRole('button', { name: 'Sections of the site' });
    const teach = page.getByRole('link', { name: 'Teach' });
    await toggle.click();
    await expect(teach).toBeInViewport({ ratio: 1 });
    await teach.press('Escape');
    await expect(teach).toBeHidden();
    await expect(toggle).toBeFocused();
  });
});
