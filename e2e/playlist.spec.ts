import { linkCode } from '#documents/files/link-code';
import { writePlaylist } from '#documents/files/write-playlist';
import { violations, violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';
import { savedFile } from './saved-file';
import { openStoredTalk } from './stored-talk';
import { askWhatIf, currentStep, openPresenterWindow, audienceCaption } from './presentation';

const APPEND = 'The leader appends “one”';
const SHRINK = 'Broker 2 leaves the ISR';
const REJECT = 'acks=all is rejected';
const COMMITTED = '“a” is committed';
const WAITING = '“b” waits for broker 3';

const TITLE = 'Monday’s talk';
const ITEMS = [
  ...['append', 'shrink', 'refuse'].map((beat) => ({
    modelId: 'minikafka',
    scenarioId: 'shrink-recover-fence',
    beat,
    note: beat === 'shrink' ? 'Why may it leave?' : '',
  })),
  ...['healthy', 'waits'].map((beat) => ({
    modelId: 'kafka',
    scenarioId: 'slow-follower',
    beat,
    note: '',
  })),
];

test('the audience view and the presenter window follow a playlist across scenarios', async ({
  simulator,
}) => {
  const { page } = simulator;
  await openStoredTalk(simulator, { title: TITLE, items: ITEMS });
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
  await page.goBack();
  await expect(page.getByTestId('playlist-title')).toHaveText(TITLE);

  await test.step('the presenter sees the next scenario’s question before the audience does', async () => {
    await presenter.page.close();
    const shorter = writePlaylist({ title: TITLE, items: ITEMS.toSpliced(3, 1) });
    await simulator.open(`#/playlists/${await linkCode(shorter)}`);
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

test('a playlist and the list are accessible', async ({ simulator, page }) => {
  const summary = { slide: 'summary', heading: 'Summary', text: 'One', note: '' } as const;
  await openStoredTalk(simulator, { title: TITLE, items: [...ITEMS, summary] });
  for (const place of ['a playlist', 'the list']) {
    await page.setViewportSize({ width: 1280, height: 720 });
    expect(await violationsInBothThemes(page), place).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await violations(page), `${place} on a phone`).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), place).toBe(390);
    if (place === 'a playlist') await page.getByRole('link', { name: 'All talks' }).click();
  }
});

test('a talk stays if the browser cannot store its document, and moves once it can', async ({
  simulator,
  page,
}) => {
  await openStoredTalk(simulator, { title: TITLE, items: ITEMS });
  const edit = page.getByRole('button', { name: 'Edit', exact: true });
  const full = `IDBObjectStore.prototype.put = () => {
    throw new DOMException('full', 'QuotaExceededError');
  };\n`;
  await page.route(/simulator.*\.js/, async (route) => {
    const body = full + (await (await route.fetch()).text());
    await route.fulfill({ contentType: 'text/javascript', body });
  });
  await page.reload();
  await edit.click();
  await expect(page.getByTestId('failure')).toContainText('storage is full or disabled');
  const save = page.getByRole('button', { name: 'Save as a file' });
  expect(await savedFile(page, () => save.click())).toContain('Why may it leave?');

  await page.unrouteAll();
  await page.reload();
  await edit.click();
  await expect(page).toHaveURL(/#\/kafka\/my-/);
  await simulator.open('#/teach');
  await page.reload();
  await expect(page.getByTestId('my-lessons').locator('b')).toHaveText([TITLE]);
  await expect(page.locator('a[href^="#/playlists/p-"]')).toHaveCount(0);
});
