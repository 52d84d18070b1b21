import { linkCode } from '#documents/files/link-code';
import { violationsInBothThemes } from './axe';
import {
  askWhatIf,
  audienceCaption,
  currentStep,
  openPresenterWindow,
  present,
} from './presentation';
import { expect, test } from './simulator-page';

test('with one screen, a what-if ends on its causes, and no way out leaves it on screen', async ({
  simulator,
  page,
}) => {
  await present(simulator, '#/kafka/one-crash-many-partitions/0');
  const step = await currentStep(page).innerText();
  await page.keyboard.press('w');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Escape');

  await askWhatIf(page, 4, 'crashes');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('lead')).toHaveText('What if broker 4 crashes?');
  await page.keyboard.press('End');
  await expect(currentStep(page)).toHaveText('Outcome');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('slide')).toContainText(/no leader.*Only broker 4 is eligible/);
  await page.keyboard.press('PageDown');
  await expect(currentStep(page)).toHaveText(step);

  for (const key of ['Escape', 'p']) {
    await askWhatIf(page, 1, 'freezes');
    await expect(audienceCaption(page)).toContainText('What if');
    await page.keyboard.press(key);
    await expect(page.getByText('What if broker')).toHaveCount(0);
  }
  await expect(simulator.title).toBeVisible();
  await simulator.expectHash('#/kafka/one-crash-many-partitions/0');
});

test('a what-if changes a setting, alone or with a fault', async ({ simulator, page }) => {
  await present(simulator, '#/kafka/deposed-leader-is-fenced/0');
  await page.keyboard.press('w');
  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByRole('button', { name: 'What if we had used acks=1?' }).click();
  await expect(audienceCaption(page)).toContainText('What if we had used acks=1?');
  await page.keyboard.press('End');
  await expect(currentStep(page)).toHaveText('Outcome');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('slide')).toContainText('“b” was acknowledged and then lost');

  await page.keyboard.press('w');
  await page.getByLabel('Also change a setting').selectOption('min.insync.replicas=1');
  await page.getByRole('button', { name: 'What if broker 2 crashes?' }).click();
  await expect(audienceCaption(page)).toContainText(
    'What if broker 2 crashes, with acks=1 and min.insync.replicas=1?',
  );
});

test('a whole talk has complete notes, a next picture, and nothing but its slides', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/teach');
  await page.getByRole('link', { name: /The ISR: shrinking/ }).click();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.getByTestId('slide')).toBeVisible();
  await expect(currentStep(page).or(page.getByTestId('clock'))).toHaveCount(0);
  await simulator.idle();
  const presenter = await openPresenterWindow(simulator);
  await presenter.page.setViewportSize({ width: 1280, height: 720 });
  const number = presenter.page.getByTestId('step-number');
  await expect(presenter.page.getByTestId('slide').first()).toContainText('The ISR');
  while (!/Step (\d+) of \1$/.test(await number.innerText())) {
    await expect(presenter.page.getByTestId('next-picture')).toBeVisible();
    const { px, hidden } = await presenter.page.getByTestId('notes').evaluate((node) => ({
      px: parseFloat(getComputedStyle(node).fontSize),
      hidden: node.scrollHeight - node.clientHeight,
    }));
    expect(px).toBeGreaterThanOrEqual(20);
    expect(hidden).toBe(0);
    await presenter.press('PageDown');
  }
  await expect(page.getByTestId('slide')).toHaveText(
    (await presenter.page.getByTestId('slide').first().textContent()) ?? '',
  );
});

test('the audience decides, and either window scrubs and replays the consequence', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/playlists/talk-invent');
  await page.getByRole('button', { name: /How many brokers keep/ }).click();
  await expect(page.getByTestId('slide')).toBeVisible();
  await simulator.idle();
  expect(await violationsInBothThemes(page)).toEqual([]);
  const { page: presenter } = await openPresenterWindow(simulator);
  await presenter.getByRole('button', { name: '2 Keep three copies' }).click();
  await expect(page.getByTestId('lead')).toHaveText('Choice: Keep three copies');
  const [own, other] = [presenter.getByRole('slider'), page.getByRole('slider')];
  await simulator.idle();
  const rested = (await other.getAttribute('aria-valuenow')) ?? '';
  await own.click();
  await expect(other).not.toHaveAttribute('aria-valuenow', rested);
  // The first chapter ends here.
  await other.click({ position: { x: 30, y: 12 } });
  await expect(own).toHaveAttribute('aria-valuenow', rested);
  await page.keyboard.press('r');
  await simulator.idle();
  await expect(own).toHaveAttribute('aria-valuenow', rested);
  await presenter.keyboard.press('ArrowRight');
  await expect(audienceCaption(page)).toContainText('The shop hears');
  await page.keyboard.press('1');
  await expect(presenter.getByTestId('notes')).toContainText('We lose the three old orders');
  await page.keyboard.press('End');
  await expect(presenter.getByTestId('step-number')).toHaveText(/Step (\d+) of \1$/);
});

test('a Try it waits for a guess, has its cards, and leaves the arrow keys to the clicker', async ({
  simulator,
  page,
}) => {
  const items = [
    { modelId: 'kafka', scenarioId: 'isolated-leader', beat: 'try' },
    { slide: 'summary', heading: 'What to remember' },
  ];
  await simulator.open(`#/playlists/${await linkCode(JSON.stringify({ items }))}`);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(audienceCaption(page)).toContainText('Make a guess');
  await expect(page.getByTestId('try-result').or(page.getByTestId('region'))).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('try-result')).toBeVisible();
  await expect(page.getByTestId('stage').getByText('acks=1').first()).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(audienceCaption(page)).toContainText('Make a guess');
  await expect(page.getByTestId('try-it')).toContainText('13 s');
  await expect(page.getByTestId('try-result')).toHaveCount(0);
  await expect(page.getByTestId('region')).toHaveText([/Stays/]);
  await page.getByTestId('try-it').getByRole('slider').click();
  await simulator.idle();
  await page.keyboard.press('ArrowRight');
  await expect(audienceCaption(page)).toContainText('Make a guess');
  await page.keyboard.press('ArrowRight');
  await expect(audienceCaption(page)).toContainText('has acknowledged none');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('slide')).toContainText('What to remember');
});
