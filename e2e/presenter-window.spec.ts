import { expect, SimulatorPage, test } from './simulator-page';
import { currentStep, present, openPresenterWindow, audienceCaption } from './presentation';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('two presentations in two tabs are independent, each with its own presenter window', async ({
  simulator,
}) => {
  const other = new SimulatorPage(await simulator.page.context().newPage());
  await present(simulator, `${EXPERIMENT}/append`);
  await present(other, '#/kafka/slow-follower/cut');
  const one = await openPresenterWindow(simulator);
  const two = await openPresenterWindow(other);
  await expect(one.page.getByTestId('beat-number')).toHaveText('Step 2 of 7');
  await expect(two.page.getByTestId('now-sentence')).not.toBeEmpty();
  await two.press('PageDown');
  await expect(currentStep(other.page)).toHaveText('Producer sends “b”');
  await one.press('PageUp');
  await expect(currentStep(simulator.page)).toHaveText('Both replicas are in sync');
  // Longer than the delay before a window broadcasts its state.
  await simulator.page.waitForTimeout(600);
  await expect(currentStep(simulator.page)).toHaveText('Both replicas are in sync');
  await expect(currentStep(other.page)).toHaveText('Producer sends “b”');
});

test('a presenter window opened by URL connects to the audience view', async ({ simulator }) => {
  await present(simulator, `${EXPERIMENT}/shrink`);
  const presenter = new SimulatorPage(await simulator.page.context().newPage());
  await presenter.page.goto('./?presenter');
  await expect(presenter.page.getByTestId('room-state')).toContainText('Audience view connected');
  await expect(presenter.page.getByTestId('beat-number')).toHaveText('Step 3 of 7');
  expect(new URL(presenter.page.url()).searchParams.get('presenter')).toMatch(/^\d+-\d+$/);
});

test('a presenter window that stayed open uses the language of the next presentation', async ({
  simulator,
}) => {
  const { page } = simulator;
  await present(simulator, `${EXPERIMENT}/append`);
  const presenter = await openPresenterWindow(simulator);
  await page.keyboard.press('p');
  await simulator.more(/中文/);
  await simulator.open('#/kafka/slow-follower/cut');
  await page.keyboard.press('p');
  await expect(presenter.page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(presenter.page.getByTestId('now-sentence')).toContainText(/[一-鿿]/);
  await expect(presenter.page.locator('.right .body p').first()).toContainText(/[一-鿿]/);
  // The presenter window follows to the new run, and does not pull the audience view back to the old one.
  const here = (await audienceCaption(page).textContent()) ?? '';
  await page.waitForTimeout(1_500);
  expect(new URL(page.url()).hash).toMatch(/^#\/kafka\/slow-follower\//);
  await expect(audienceCaption(page)).toHaveText(here);
  await expect(presenter.page.getByTestId('now-sentence')).toHaveText(here);
});

test('between two steps, the timeline, the notes and the presentation name the same step', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open('#/kafka/slow-follower/10');
  await expect(simulator.timeline).toHaveAttribute(
    'aria-valuetext',
    /after step Three brokers in the ISR/,
  );
  await simulator.tab('Notes');
  await expect(page.getByTestId('notes').locator('[aria-current="step"]')).toContainText(
    'Three brokers in the ISR',
  );
  await page.keyboard.press('p');
  await expect(currentStep(page)).toHaveText('Three brokers in the ISR');
  const presenter = await openPresenterWindow(simulator);
  await expect(presenter.page.getByTestId('notes')).toContainText(
    'All three brokers are in the ISR',
  );
  await page.keyboard.press('n');
  await expect(page.getByTestId('room-sentence')).toContainText('All three brokers are in the ISR');
});

test('the presenter window previews the next caption, once', async ({ simulator }) => {
  const { page } = simulator;
  await present(simulator, '#/kafka/slow-follower/0');
  const presenter = await openPresenterWindow(simulator);
  await expect(presenter.page.getByTestId('beat-number')).toContainText('Step 1 of');
  await presenter.idle();
  const next = presenter.page.getByRole('region', { name: 'Next' }).locator('.body p').first();
  const asked = page.getByTestId('room-question');
  for (let beat = 2; beat < 8; beat += 1) {
    await presenter.idle();
    const nextText = await next.innerText();
    // The narration below the caption does not repeat it.
    expect((await next.locator('..').innerText()).split(nextText)).toHaveLength(2);
    await presenter.press('PageDown');
    await simulator.idle();
    if (await asked.isVisible()) await presenter.press('PageDown');
    await expect(presenter.page.getByTestId('beat-number')).toContainText(`Step ${beat} of`);
    await expect(audienceCaption(page)).toHaveText(nextText);
    // What comes next follows the frame.
    await expect(next).not.toHaveText(nextText);
  }
});

test('a step with longer notes gets more of the time', async ({ simulator }) => {
  await present(simulator, `${EXPERIMENT}/start`);
  const presenter = await openPresenterWindow(simulator);
  await expect(presenter.page.getByTestId('beat-number')).toHaveText('Step 1 of 7');
  const times = await presenter.page.locator('[aria-label="Steps"] small').allTextContents();
  const seconds = times.map((text) => Number(text.slice(0, 2)) * 60 + Number(text.slice(3)));
  const lengths = seconds.slice(1).map((begins, at) => begins - (seconds[at] ?? 0));
  // Equal shares would differ by the rounding of a second.
  expect(Math.max(...lengths) - Math.min(...lengths)).toBeGreaterThan(20);
});
