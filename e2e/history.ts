import type { Page } from '@playwright/test';

/** The browser's Back button. */
export const goBack = (page: Page): Promise<void> => go(page, -1);

export const goForward = (page: Page): Promise<void> => go(page, 1);

/** Opens a URL. In Firefox, `page.goto` sometimes never returns if only the hash changes. */
export async function goTo(page: Page, url: string): Promise<void> {
  const here = page.url();
  const target = here.startsWith('http:') ? new URL(url, here) : null;
  const isSameDocument = url.includes('#') && target?.href.split('#')[0] === here.split('#')[0];
  if (!isFirefox(page) || !isSameDocument) {
    await page.goto(url);
    return;
  }
  await page.evaluate(async (hash) => {
    if (location.hash === hash) return;
    await new Promise((resolve) => {
      addEventListener('hashchange', resolve, { once: true });
      location.hash = hash;
    });
  }, target?.hash ?? '');
}

export function isFirefox(page: Page): boolean {
  return page.context().browser()?.browserType().name() === 'firefox';
}

/** In Firefox, Playwright can wait for ever for a step of the history that stays in the same document. */
async function go(page: Page, steps: -1 | 1): Promise<void> {
  if (!isFirefox(page)) {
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
