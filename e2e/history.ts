import type { Page } from '@playwright/test';

/** The browser's Back button. */
export const goBack = (page: Page): Promise<void> => go(page, -1);

export const goForward = (page: Page): Promise<void> => go(page, 1);

/** In Firefox, Playwright can wait for ever for a step of the history that stays in the same document. */
async function go(page: Page, steps: -1 | 1): Promise<void> {
  if (page.context().browser()?.browserType().name() !== 'firefox') {
    await (steps === -1 ? page.goBack() : page.goForward());
    return;
  }
  await page.evaluate(async (delta) => {
    await new Promise((resolve) => {
      addEventListener('popstate', resolve, { once: true });
      history.go(delta);
    });
  }, steps);
}
