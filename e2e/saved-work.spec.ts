import { doHomework, homeworkHash } from './homework';
import { expect, test } from './simulator-page';

test('a second tab follows homework', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [other, page]) await tab.goto(await homeworkHash());
  await doHomework(page);
  await expect(other.getByText('✓ Solved')).toBeVisible();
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
  for (const title of ['a', 'b']) {
    await page.getByLabel('Title').fill(title);
    await page.reload();
    await expect(page.getByLabel('Title')).toHaveValue(title);
  }
});
