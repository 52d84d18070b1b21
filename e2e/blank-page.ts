import type { Page } from '@playwright/test';

/** A page with the origin of the app that runs none of its code. */
export const BLANK_PAGE = 'blank.html';

/** Leaves the app and deletes what it has stored. The next visit is that of another person. */
export async function emptyProfile(page: Page): Promise<void> {
  await page.goto(`./${BLANK_PAGE}`);
  await page.evaluate(async () => {
    localStorage.clear();
    sessionStorage.clear();
    window.name = '';
    for (const { name = '' } of await indexedDB.databases())
      await new Promise((resolve, reject) => {
        Object.assign(indexedDB.deleteDatabase(name), { onsuccess: resolve, onerror: reject });
      });
  });
}
