import type { Page } from '@playwright/test';

/** The link from Share. It is read from the dialog that appears if the browser denies access to the clipboard. */
export async function sharedLink(page: Page): Promise<string> {
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('denied'));
  });
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByLabel('Link to this frame').inputValue();
  await page.keyboard.press('Escape');
  return link;
}
