import type { Page } from '@playwright/test';

/** Call it before the page opens. A window in full screen can be neither resized nor reused by the next test. */
export async function refuseFullScreen(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('refused'));
  });
}
