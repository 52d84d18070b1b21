import type { Locator, Page } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { savedFile } from './saved-file';
import { goBack } from './history';
import { expect, SimulatorPage, test } from './simulator-page';
import { currentStep, openPresenterWindow, audienceCaption } from './presentation';

const APPEND = 'The leader appends “one”';
const SHRINK = 'Broker 2 leaves the ISR';
const REJECT = 'acks=all is rejected';
const COMMITTED = '“a” is committed';
const WAITING = '“b” waits for broker 3';

const items = (page: Page): Locator => page.getByTestId('playlist-items').getByRole('listitem');
const stepNames = (page: Page): Promise<readonly string[]> =>
  page.getByTestId('playlist-items').locator('b').allTextContents();

/** Creates a playlist with three steps of one scenario and two of another, a title and a note. */
async function make(simulator: SimulatorPage): Promise<void> {
  const { page } = simulator;
  await simulator.open('#/playlists');
  await page.getByRole('button', { name: 'New playlist' }).click();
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

/** The playlist's link. The page displays it when the browser denies access to the clipboard. */
async function linkOf(page: Page): Promise<string> {
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('refused'));
  });
  await page.getByRole('button', { name: 'Copy the link' }).click();
  return await page.getByLabel('Link to this playlist').inputValue();
}

test('removing an item keeps the focus in the list, and can be undone with its note', async ({
  simulator,
}) => {
  const { page } = simulator;
  await make(simulator);
  await page.getByRole('button', { name: `Remove 2, ${SHRINK}` }).dblclick();
  expect(await stepNames(page)).toEqual([APPEND, REJECT, COMMITTED, WAITING]);
  await page.getByRole('button', { name: `Remove 4, ${WAITING}` }).press('Enter');
  await expect(
    page.getByRole('button', { name: `Undo the removal of “${WAITING}”` }),
  ).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: `Remove 4, ${WAITING}` })).toBeFocused();
  await page.getByRole('button', { name: `Undo the removal of “${SHRINK}”` }).click();
  expect(await stepNames(page)).toEqual([APPEND, SHRINK, REJECT, COMMITTED, WAITING]);
  await expect(page.getByLabel(`Note for 2, ${SHRINK}`)).toHaveValue('Why may it leave?');
});

test('a playlist can be created and reordered, and survives a reload', async ({ simulator }) => {
  const { page } = simulator;
  await make(simulator);
  await page.getByRole('button', { name: `Move 3, ${REJECT} up` }).click();
  await expect(page.getByRole('button', { name: `Move 2, ${REJECT} up` })).toBeFocused();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: `Remove 2, ${APPEND}` }).click();
  const order = [REJECT, SHRINK, COMMITTED, WAITING];
  expect(await stepNames(page)).toEqual(order);
  await page.reload();
  await simulator.idle();
  await expect(items(page)).toHaveCount(4);
  expect(await stepNames(page)).toEqual(order);
  await expect(page.getByLabel('Title')).toHaveValue('Monday’s talk');
  await expect(page.getByLabel(`Note for 2, ${SHRINK}`)).toHaveValue('Why may it leave?');
  await page.getByRole('link', { name: 'All playlists' }).click();
  await expect(page.getByRole('link', { name: 'Monday’s talk' })).toBeVisible();
});

test('it is saved as a file, deleted, and opened from the file', async ({ simulator }) => {
  const { page } = simulator;
  await make(simulator);
  const text = await savedFile(page, () =>
    page.getByRole('button', { name: 'Save as a file' }).click(),
  );
  await page.getByRole('button', { name: 'Delete…' }).click();
  await page.getByRole('button', { name: 'Delete permanently' }).click();
  await expect(page.getByText('You have no playlists yet.')).toBeVisible();
  const file = { name: 'talk.playlist.json', mimeType: 'application/json' };
  await page.getByLabel('Open a playlist file').setInputFiles({
    ...file,
    buffer: Buffer.from(text),
  });
  await expect(items(page)).toHaveCount(5);
  await expect(page.getByLabel(`Note for 2, ${SHRINK}`)).toHaveValue('Why may it leave?');
});

test('a damaged file is rejected with the field and the reason, and nothing is lost', async ({
  simulator,
}) => {
  const { page } = simulator;
  await make(simulator);
  const text = await savedFile(page, () =>
    page.getByRole('button', { name: 'Save as a file' }).click(),
  );
  await page.getByRole('link', { name: 'All playlists' }).click();
  const file = { name: 'talk.json', mimeType: 'application/json' };
  for (const [damaged, said] of [
    [text.replace('"healthy"', '[]'), /line 8.*items\[3\]\.beat.*a string/],
    [text.slice(0, -20), /Cannot open talk\.json \(line \d+, column \d+\): /],
    [
      text.replace('playlist/1', 'playlist/9'),
      '“isrscope-playlist/9” needs a newer version of isrscope',
    ],
  ] as const) {
    await page.getByLabel('Open a playlist file').setInputFiles({
      ...file,
      buffer: Buffer.from(damaged),
    });
    await expect(page.getByRole('alert')).toContainText(said);
  }
  await expect(page.getByRole('link', { name: 'Monday’s talk' })).toBeVisible();
  // What the browser keeps may be damaged too: it says so, stays, and the other one is as it was.
  await page.evaluate(() => {
    localStorage.setItem('isrscope.playlist/1/p-old', '{"format":"isrscope-playlist/1"}');
  });
  await page.reload();
  await expect(page.getByText('p-old cannot be read. title: is missing')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Monday’s talk' })).toBeVisible();
});

test('a link opens it in another browser; a damaged link says what is wrong', async ({
  simulator,
  browser,
}) => {
  test.setTimeout(60_000);
  await make(simulator);
  const link = await linkOf(simulator.page);
  const context = await browser.newContext();
  const other = new SimulatorPage(await context.newPage());
  await other.page.goto(link);
  await other.idle();
  await expect(other.page.getByTestId('playlist-title')).toHaveText('Monday’s talk');
  await expect(items(other.page)).toHaveCount(5);
  await expect(items(other.page).nth(1)).toContainText('Why may it leave?');
  const kept = () => other.page.evaluate(() => Object.keys(localStorage).join());
  expect(await kept()).not.toContain('playlist');
  await other.page.getByRole('button', { name: 'Save in this browser' }).click();
  await expect(other.page.getByLabel('Title')).toHaveValue('Monday’s talk');
  await other.page.goto('about:blank');
  await other.page.goto(link.slice(0, -10));
  await expect(other.page.getByRole('alert')).toContainText('The link is incomplete or damaged');
  await other.page.getByRole('link', { name: 'Go to my playlists' }).click();
  await expect(other.page.getByRole('link', { name: 'Monday’s talk' })).toBeVisible();
  await context.close();
});

test('the audience view and the presenter window follow a playlist across scenarios', async ({
  simulator,
}) => {
  await simulator.enableAnimation();
  test.setTimeout(90_000);
  const { page } = simulator;
  await make(simulator);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(currentStep(page)).toHaveText(APPEND);
  const presenter = await openPresenterWindow(simulator);
  const number = presenter.page.getByTestId('beat-number');
  const list = presenter.page.getByTestId('playlist');
  await expect(number).toHaveText(/^step 1 of 5$/i);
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
  await expect(presenter.page.getByText('The next step starts another scenario.')).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toContainText('min.insync.replicas is 2');
  await expect(number).toHaveText(/^step 5 of 5$/i);
  await presenter.page.keyboard.press('PageDown');
  await expect(currentStep(page)).toHaveText(WAITING);
  await expect(list.locator('[aria-current="step"]')).toContainText(WAITING);
  // A fault is a branch; Back leads to the item, and further back into the scenario before.
  await presenter.page.getByRole('button', { name: 'Crash leader 1' }).click();
  await expect(audienceCaption(page)).toContainText('the connection is lost');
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
  await list.getByRole('button', { name: COMMITTED }).click();
  await expect(currentStep(page)).toHaveText(COMMITTED);
  await page.keyboard.press('Escape');
  await goBack(page);
  await expect(page.getByLabel('Title')).toHaveValue('Monday’s talk');
});

test('the presenter sees the next scenario’s question before the audience does', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open('#/playlists');
  await page.getByRole('button', { name: 'New playlist' }).click();
  await add(page, 'shrink-recover-fence', [APPEND]);
  await add(page, 'slow-follower', [WAITING]);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(currentStep(page)).toHaveText(APPEND);
  const presenter = await openPresenterWindow(simulator);
  const card = presenter.page.getByRole('region', { name: 'Question' });
  await expect(card).toContainText('What will the high watermark be once brokers 1 and 2 have “b”');
  await expect(card.getByText('✓ correct')).toBeVisible();
  const right = await card.locator('li.right').innerText();
  await presenter.page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toContainText('once brokers 1 and 2 have “b”');
  await presenter.page.keyboard.press('PageDown');
  await expect(currentStep(page)).toHaveText(WAITING);
  await expect(page.getByTestId('answer')).toHaveText(right.trim().charAt(0));
});

test('an item that this version does not have is named, and is not presented', async ({
  simulator,
}) => {
  const { page } = simulator;
  await page.addInitScript(() => {
    if (origin === 'null') return;
    const item = { modelId: 'kafka', scenarioId: 'slow-follower' };
    const list = [
      { ...item, beat: 'waits' },
      { ...item, beat: 'gone' },
    ];
    const text = JSON.stringify({ format: 'isrscope-playlist/1', title: 'Old', items: list });
    localStorage.setItem('isrscope.playlist/1/p-old', text);
  });
  await simulator.open('#/playlists/p-old');
  await expect(page.getByRole('button', { name: 'Present', exact: true })).toBeDisabled();
  await expect(
    page.getByText(
      'Step 2 cannot be presented: beat: the scenario “slow-follower” has no step “gone”',
    ),
  ).toBeVisible();
});

test('axe finds nothing in the list or in a playlist', async ({ simulator }) => {
  test.setTimeout(90_000);
  const { page } = simulator;
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(viewport);
    await make(simulator);
    for (const place of ['a playlist', 'the list']) {
      expect(await violationsInBothThemes(page), `${place} at ${viewport.width}`).toEqual([]);
      const over = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      );
      expect(over, place).toBeLessThanOrEqual(0);
      if (place === 'a playlist') await page.getByRole('link', { name: 'All playlists' }).click();
    }
  }
});
