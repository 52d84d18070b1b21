import { COURSE } from '#content/course/order';
import { violationsInBothThemes } from './axe';
import { editorOf } from './editor';
import { expect, test } from './simulator-page';

const TRY_IT = '#/kafka/follower-leaves-the-isr/try';

test('a Try it follows the keyboard, and a drag on its chart', async ({ simulator, page }) => {
  await simulator.open(TRY_IT);
  const panel = page.getByTestId('try-it');
  await panel.getByRole('slider').press('ArrowRight');
  await expect(page.getByTestId('spoken')).toContainText('The producer waits 5 s');
  await panel.getByRole('img').hover();
  await page.mouse.down();
  await page.mouse.move(0, 300, { steps: 8 });
  await expect(simulator.caption).toContainText('The producer waits 1 s');
  await page.mouse.up();
});

test('both windows of a presentation follow its slider', async ({ simulator, page, context }) => {
  await simulator.open(TRY_IT);
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('p');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('waits 4 s');
  const [presenter] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('o')]);
  await expect(presenter.getByTestId('room-state')).not.toContainText('not');
  await presenter.getByTestId('try-it').getByRole('slider').press('End');
  await expect(page.getByTestId('try-result')).toHaveText('10.1 s');
  await page.getByTestId('try-it').getByRole('slider').press('Home');
  await expect(presenter.getByTestId('try-it').getByTestId('try-result')).toHaveText('1 s');
});

for (const size of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]) {
  test(`at ${size.width} px, every Try it is in view and keeps its place`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize(size);
    const slider = page.getByTestId('try-it').getByRole('slider');
    const places = () => Promise.all([slider.boundingBox(), simulator.stage.boundingBox()]);
    for (const id of COURSE) {
      await simulator.open(`#/kafka/${id}/try`);
      await expect(page.getByTestId('try-it')).toHaveAttribute('data-complete', 'true');
      await expect(slider, id).toBeInViewport({ ratio: 1 });
      const first = await places();
      for (const key of ['Home', 'End']) {
        await slider.press(key);
        await simulator.idle();
        expect.soft(await places(), id).toEqual(first);
        await expect.soft(page.getByTestId('region').filter({ hasText: '…' }), id).toHaveCount(0);
      }
    }
  });
}

test('a phone on its side shows the outcome under the slider', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await simulator.open('#/kafka/leader-failover/try-4000-9000');
  await expect(page.getByTestId('try-it')).toBeInViewport({ ratio: 1 });
  await expect(simulator.caption.getByText('broker 1 is about to wake up')).toBeInViewport({
    ratio: 0.9,
  });
});

test('the editor adds a Try it, shows it as it is typed, and keeps the focus', async ({
  simulator,
  page,
}) => {
  const editor = editorOf(simulator);
  const panel = page.getByTestId('try-it');
  await simulator.open('#/kafka/dead-follower/0');
  await simulator.more('Edit a copy');
  await editor.add('More', /Try it/, 'broker.session.timeout.ms');
  await expect(panel.getByRole('slider')).toHaveAccessibleName('broker.session.timeout.ms');
  await page.keyboard.type('What now?', { delay: 100 });
  await expect(panel).toContainText('What now?');
  await expect(editor.text).toBeFocused();
  await editor.button('Done').click();
  await simulator.idle();
  await page.reload();
  await expect(panel).toContainText('What now?');
});
