import { doHomework, homeworkHash } from './homework';
import { savedFile } from './saved-file';
import { expect, SimulatorPage, test } from './simulator-page';
import { openStoredTalk } from './stored-talk';

test('a second tab follows homework and talks', async ({ page, context, browserName }) => {
  const other = await context.newPage();
  for (const tab of [other, page]) await tab.goto(await homeworkHash());
  await doHomework(page);
  await expect(other.getByText('✓ Solved')).toBeVisible();

  await openStoredTalk(new SimulatorPage(page), { title: 'Monday', items: [] });
  await other.goto('#/teach');
  // Other tabs are not told of what is imported from localStorage.
  await other.reload();
  const stored = other.locator('a[href^="#/playlists/p-"]');
  await expect(stored).toHaveCount(1);
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await expect(stored).toHaveCount(0);

  await page.goto('#/teach');
  await page.getByRole('button', { name: 'New talk' }).click({ clickCount: 2 });
  await expect(page).toHaveURL(/#\/kafka\/my-/);
  // Every page of a headless browser has the focus all the time.
  await other.evaluate(() => dispatchEvent(new Event('focus')));
  await expect(other.getByTestId('my-lessons').locator('b')).toHaveText(['Monday', 'Talk 1']);
});

test('if IndexedDB never responds, homework goes on with a warning', async ({ page }) => {
  const hang = 'IDBFactory.prototype.open = () => ({});\n';
  await page.addInitScript(hang);
  await page.route(/simulator.*\.js/, async (route) => {
    const body = hang + (await (await route.fetch()).text());
    await route.fulfill({ contentType: 'text/javascript', body });
  });
  await page.goto(await homeworkHash());
  await doHomework(page);
  await expect(page.getByRole('heading', { name: '✓ Solved' })).toBeVisible();
  await expect(page.getByRole('alert')).toContainText('not saving your work');
  await expect(page.getByTestId('unsaved-work')).toBeVisible();
});

test('a reload right after an edit keeps it', async ({ page }) => {
  await page.goto('#/homework');
  for (const title of ['a', 'b', 'c', 'd', 'e']) {
    await page.getByLabel('Title').fill(title);
    await page.reload();
    await expect(page.getByLabel('Title')).toHaveValue(title);
  }
});

test('all work moves to another browser as a file', async ({ page, browser, baseURL }) => {
  await page.goto(await homeworkHash());
  await doHomework(page);
  await page.getByRole('link', { name: 'Back to the homework' }).first().click();
  const text = await savedFile(page, () => page.getByText('Save all my work').press('Enter'));

  const other = await browser.newPage({ ...(baseURL && { baseURL }) });
  await other.goto(await homeworkHash());
  const file = { name: 'work.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await other.getByLabel('Open saved work').setInputFiles(file);
  await expect(other.getByRole('dialog', { name: 'Your work is merged' })).toContainText(
    'Homework in 1 drill',
  );
  await other.keyboard.press('Escape');
  await expect(other.getByText('✓ Solved')).toBeVisible();
  await other.close();
});
