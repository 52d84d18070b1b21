import type { Page } from '@playwright/test';

/** A text in the database of saved work, which the page must have created. */
export function storedWork(page: Page, key: string): Promise<string> {
  return page.evaluate(
    (wanted) =>
      new Promise<string>((resolve) => {
        const opening = indexedDB.open('isrscope-work');
        opening.onsuccess = () => {
          const request = opening.result.transaction('keyval').objectStore('keyval').get(wanted);
          request.onsuccess = () => {
            resolve(String(request.result ?? ''));
          };
          opening.result.close();
        };
      }),
    key,
  );
}
