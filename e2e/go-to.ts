import type { Page } from '@playwright/test';

/** Opens a URL. In Firefox, `page.goto` sometimes never returns if only the hash changes. */
export async function goTo(page: Page, url: string): Promise<void> {
  const here = page.url();
  const target = here.startsWith('http:') ? new URL(url, here) : null;
  const isSameDocument = url.includes('#') && target?.href.split('#')[0] === here.split('#')[0];
  const isFirefox = page.context().browser()?.browserType().name() === 'firefox';
  if (!isFirefox || !isSameDocument) {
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
