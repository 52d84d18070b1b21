import { expect, SimulatorPage, test } from './simulator-page';
import { currentStep, present, openPresenterWindow, audienceCaption } from './presentation';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('two presentations in two tabs are independent, each with its own presenter window', async ({
  simulator,
}) => {
  const other = new SimulatorPage(await simulator.page.context().newPage());
  await present(simulator, `${EXPERIMENT}/append`);
  // A window that is opened by its URL finds the audience view too.
  const one = new SimulatorPage(await simulator.page.context().newPage());
  await one.page.goto('./?presenter');
  await expect(one.page.getByTestId('room-state')).toContainText('Audience view connected');
  expect(new URL(one.page.url()).searchParams.get('presenter')).toMatch(/^\d+-\d+$/);
  await present(other, '#/kafka/slow-follower/cut');
  const two = await openPresenterWindow(other);
  await expect(one.page.getByTestId('step-number')).toHaveText('Step 2 of 8');
  await expect(two.page.getByTestId('now-sentence')).not.toBeEmpty();
  await two.press('PageDown');
  await expect(currentStep(other.page)).toHaveText('Producer sends “b”');
  await one.press('PageUp');
  await expect(currentStep(simulator.page)).toHaveText('Both replicas are in sync');
  // Broadcasts arrive in order, so once this one has, the other pair has heard all the earlier ones.
  await two.page.getByRole('button', { name: 'Menu' }).click();
  await two.page.getByRole('button', { name: 'Black' }).click();
  await expect(other.page.getByRole('button', { name: 'Screen is blacked out' })).toBeVisible();
  await two.page.getByRole('button', { name: 'Black' }).click();
  await expect(other.page.getByRole('button', { name: 'Screen is blacked out' })).toBeHidden();
  await expect(currentStep(simulator.page)).toHaveText('Both replicas are in sync');
  await expect(currentStep(other.page)).toHaveText('Producer sends “b”');
});

test('a presenter window that stayed open uses the language of the next presentation', async ({
  simulator,
}) => {
  const { page } = simulator;
  await present(simulator, `${EXPERIMENT}/append`);
  const presenter = await openPresenterWindow(simulator);
  await page.keyboard.press('p');
  await simulator.more(/中文/);
  await simulator.open('#/kafka/leader-failover/healthy');
  await page.keyboard.press('p');
  await expect(presenter.page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(presenter.page.getByTestId('now-sentence')).toContainText(/[一-鿿]/);
  await expect(presenter.page.getByTestId('next-sentence')).toContainText(/[一-鿿]/);
  // The presenter window follows to the new run, and does not pull the audience view back to the old one.
  const here = (await audienceCaption(page).textContent()) ?? '';
  await expect(presenter.page.getByTestId('now-sentence')).toHaveText(here);
  await presenter.idle();
  await presenter.press('PageDown');
  await expect(audienceCaption(page)).not.toHaveText(here);
  await simulator.idle();
  expect(new URL(page.url()).hash).toMatch(/^#\/kafka\/leader-failover\//);
});

test('the presenter window names the step and previews the next caption', async ({
  simulator,
  page,
}) => {
  await test.step('between two steps, the timeline, the story and the presentation name the same step', async () => {
    await simulator.open('#/kafka/slow-follower/10');
    await expect(simulator.timeline).toHaveAttribute(
      'aria-valuetext',
      /after step Three brokers in the ISR/,
    );
    await simulator.tab('Story');
    await expect(page.locator('li:has(+ [aria-current="step"])')).toContainText(
      'Three brokers in the ISR',
    );
    await page.keyboard.press('p');
    await expect(currentStep(page)).toHaveText('Three brokers in the ISR');
  });
  const presenter = await openPresenterWindow(simulator);
  await expect(presenter.page.getByTestId('notes')).toContainText(
    'All three brokers are in the ISR',
  );
  await page.keyboard.press('n');
  await expect(audienceCaption(page)).toContainText('All three brokers are in the ISR');
  await page.keyboard.press('n');

  await test.step('the presenter window previews the next caption, once', async () => {
    await simulator.open('#/kafka/slow-follower/0');
    await expect(presenter.page.getByTestId('step-number')).toContainText('Step 1 of');
    await presenter.idle();
    const next = presenter.page.getByTestId('next-sentence');
    const asked = page.getByTestId('room-question');
    for (let number = 2; number < 6; number += 1) {
      await presenter.idle();
      const nextText = await next.innerText();
      // The narration below the caption does not repeat it.
      expect((await next.locator('..').innerText()).split(nextText)).toHaveLength(2);
      await presenter.press('PageDown');
      await simulator.idle();
      if (await asked.isVisible()) await presenter.press('PageDown');
      await expect(presenter.page.getByTestId('step-number')).toContainText(`Step ${number} of`);
      await expect(audienceCaption(page)).toHaveText(nextText);
      // What comes next follows the frame.
      await expect(next).not.toHaveText(nextText);
    }
  });
});
