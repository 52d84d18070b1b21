import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { goBack } from './history';
import { expect, SimulatorPage, test } from './simulator-page';
import { askWhatIf, currentStep, openPresenterWindow, audienceCaption } from './presentation';

const APPEND = 'The leader appends “one”';
const SHRINK = 'Broker 2 leaves the ISR';
const REJECT = 'acks=all is rejected';
const COMMITTED = '“a” is committed';
const WAITING = '“b” waits for broker 3';

const stepNames = (page: Page): Promise<readonly string[]> =>
  page.getByTestId('playlist-items').locator('b').allTextContents();

/** Creates a playlist with three steps of one scenario and two of another, a title and a note. */
async function make(simulator: SimulatorPage): Promise<void> {
  const { page } = simulator;
  await simulator.open('#/playlists');
  await page.getByRole('button', { name: 'New talk' }).click();
  // By keys: for Firefox a value that is filled in is no change.
  await page.getByLabel('Title').clear();
  await page.getByLabel('Title').pressSequentially('Monday’s talk');
  await page.getByLabel('Title').blur();
  await add(page, 'shrink-recover-fence', [APPEND, SHRINK, REJECT]);
  await add(page, 'slow-follower', [COMMITTED, WAITING]);
  await page.getByLabel(`Note for 2, ${SHRINK}`).fill('Why may it leave?');
}

async function add(page: Page, scenarioId: string, names: readonly string[]): Promise<void> {
  await page.getByLabel('Scenario', { exact: true }).selectOption(scenarioId);
  for (const name of names) {
    await page.getByRole('checkbox', { name }).check();
  }
  await page.getByRole('button', { name: 'Add selected steps' }).click();
}

test('the audience view and the presenter window follow a playlist across scenarios @rest', async ({
  simulator,
}) => {
  const { page } = simulator;
  await make(simulator);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(currentStep(page)).toHaveText(APPEND);
  const presenter = await openPresenterWindow(simulator);
  const number = presenter.page.getByTestId('step-number');
  const list = presenter.page.getByTestId('playlist');
  await expect(number).toHaveText(/^step 1 of 5$/i);
  await presenter.page.getByRole('button', { name: 'Menu' }).click();
  await expect(list.getByRole('button')).toHaveCount(5);
  // The question before the shrink is asked on the way to it.
  await presenter.page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(currentStep(page)).toHaveText(SHRINK);
  await expect(number).toHaveText(/^step 2 of 5$/i);
  await expect(presenter.page.getByTestId('notes')).toHaveText('Why may it leave?');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(currentStep(page)).toHaveText(REJECT);
  // Two quick presses lead into the next scenario and on to the question before its second step.
  await expect(presenter.page.getByTestId('next-picture')).toContainText('Broker 3');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toContainText('min.insync.replicas is 2');
  await expect(number).toHaveText(/^step 5 of 5$/i);
  await presenter.page.keyboard.press('PageDown');
  await expect(currentStep(page)).toHaveText(WAITING);
  await expect(list.locator('[aria-current="step"]')).toContainText(WAITING);
  // Back leads from a what-if to the item, and further back into the scenario before.
  await askWhatIf(presenter.page, 1, 'crashes');
  await presenter.page.keyboard.press('PageDown');
  await expect(audienceCaption(page)).toContainText('Broker 1 crashes.');
  await page.keyboard.press('PageUp');
  await page.keyboard.press('PageUp');
  for (const shown of [audienceCaption(page), presenter.page.getByTestId('now-sentence')]) {
    await expect(shown).toContainText('has not fetched “b”');
  }
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('room-question')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(currentStep(page)).toHaveText(COMMITTED);
  await page.keyboard.press('PageUp');
  await expect(currentStep(page)).toHaveText(REJECT);
  await expect(number).toHaveText(/^step 3 of 5$/i);
  await presenter.idle();
  await presenter.page.getByRole('button', { name: 'Menu' }).click();
  await list.getByRole('button', { name: COMMITTED }).click();
  await expect(currentStep(page)).toHaveText(COMMITTED);
  await page.keyboard.press('Escape');
  await goBack(page);
  await expect(page.getByLabel('Title')).toHaveValue('Monday’s talk');

  await test.step('the presenter sees the next scenario’s question before the audience does', async () => {
    await presenter.page.close();
    await page.getByRole('button', { name: `Remove 4, ${COMMITTED}` }).click();
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    await expect(currentStep(page)).toHaveText(APPEND);
    const again = await openPresenterWindow(simulator);
    await expect(again.page.getByTestId('step-number')).toHaveText(/^step 1 of 4$/i);
    await again.idle();
    await again.page.getByRole('button', { name: 'Menu' }).click();
    await again.page.getByTestId('playlist').getByRole('button', { name: REJECT }).click();
    await expect(currentStep(page)).toHaveText(REJECT);
    const card = again.page.getByRole('region', { name: 'Question' });
    await expect(card).toContainText(
      'What will the high watermark be once brokers 1 and 2 have “b”',
    );
    await expect(card.getByText('✓ correct')).toBeVisible();
    const right = await card.locator('li.right').innerText();
    await again.page.keyboard.press('PageDown');
    await expect(page.getByTestId('room-question')).toContainText('once brokers 1 and 2 have “b”');
    await again.page.keyboard.press('PageDown');
    await expect(currentStep(page)).toHaveText(WAITING);
    await expect(page.getByTestId('answer')).toHaveText(right.trim().charAt(0));
  });
});

test('a playlist and the list are accessible, and a double click removes one item', async ({
  simulator,
  page,
}) => {
  await make(simulator);
  await page.getByRole('button', { name: `Remove 2, ${SHRINK}` }).dblclick();
  expect(await stepNames(page)).toEqual([APPEND, REJECT, COMMITTED, WAITING]);
  await page.getByRole('button', { name: `Undo the removal of “${SHRINK}”` }).click();
  await page.getByRole('button', { name: 'Summary slide' }).click();
  for (const place of ['a playlist', 'the list']) {
    await page.setViewportSize({ width: 1280, height: 720 });
    expect(await violationsInBothThemes(page), place).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await violations(page), `${place} on a phone`).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), place).toBe(390);
    if (place === 'a playlist') await page.getByRole('link', { name: 'All talks' }).click();
  }
});
