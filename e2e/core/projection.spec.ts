import {
  askWhatIf,
  audienceCaption,
  currentStep,
  openPresenterWindow,
  present,
} from '../presentation';
import { presentationProblems } from '../presentation-layout';
import { refuseFullScreen } from '../refuse-full-screen';
import { expect, test } from '../simulator-page';

/** At a width of 1280. */
const MIN_FONT_PX = 20;

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test.beforeEach(({ page }) => refuseFullScreen(page));

for (const [id, width, height] of [
  ['leader-failover', 1280, 720],
  // The view of a whole cluster, on a projector that is not wide.
  ['one-crash-many-partitions', 1024, 768],
] as const) {
  test(`a clicker goes through ${id}, and all of it fits ${width}x${height}`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize({ width, height });
    expect(await presentationProblems(simulator, id, { minFontPx: MIN_FONT_PX })).toEqual([]);
  });
}

test('either window drives both, and one goes on without the other', async ({ simulator }) => {
  const { page } = simulator;
  await present(simulator, `${EXPERIMENT}/append`);
  const presenter = await openPresenterWindow(simulator);
  const number = presenter.page.getByTestId('step-number');
  await expect(number).toHaveText('Step 2 of 8');
  await expect(presenter.page.getByText('The next press asks it')).toBeVisible();
  await expect(presenter.page.getByText('✓ correct')).toBeVisible();
  const nextCaption = await presenter.page.getByTestId('next-sentence').innerText();
  await presenter.page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toBeVisible();
  await expect(presenter.page.getByText('on screen now')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(number).toHaveText('Step 3 of 8');
  await expect(presenter.page.getByTestId('now-sentence')).toHaveText(nextCaption);
  await expect(audienceCaption(page)).toHaveText(nextCaption);
  await presenter.page.getByRole('button', { name: 'Menu' }).click();
  await presenter.page.getByRole('button', { name: 'Black' }).click();
  await expect(page.getByRole('button', { name: 'Screen is blacked out' })).toBeVisible();
  await presenter.page.getByRole('button', { name: 'Black' }).click();
  // A what-if shows in both windows, and Back returns to the step.
  await askWhatIf(presenter.page, 2, 'rejoins');
  await expect(audienceCaption(page)).toContainText('What if broker 2 rejoins?');
  await presenter.page.keyboard.press('PageUp');
  await expect(currentStep(page)).toHaveText('Broker 2 leaves the ISR');
  await expect(number).toHaveText('Step 3 of 8');
  await presenter.page.close();
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('room-question')).toBeVisible();
});
