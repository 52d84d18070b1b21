import type { BrowserContext, Page } from '@playwright/test';

const FLAG = 'testsAnimate';

/**
 * Playwright cannot emulate media in Firefox, so there the page's query for reduced motion is answered by a stand-in.
 * As in Chromium, motion is reduced until a test calls `setAnimation`.
 */
export async function reduceMotionInFirefox(context: BrowserContext): Promise<void> {
  await context.addInitScript((flag) => {
    const match = matchMedia.bind(window);
    window.matchMedia = (query) => {
      const list = match(query);
      if (!query.includes('prefers-reduced-motion: reduce')) return list;
      addEventListener(flag, () => list.dispatchEvent(new Event('change')));
      return Object.defineProperty(list, 'matches', {
        get: () => Reflect.get(window, flag) !== true,
      });
    };
  }, FLAG);
}

/** Turns animation on or off, now and after a reload. */
export async function setAnimation(page: Page, isOn: boolean): Promise<void> {
  if (page.context().browser()?.browserType().name() !== 'firefox') {
    await page.emulateMedia({ reducedMotion: isOn ? 'no-preference' : 'reduce' });
    return;
  }
  const script = `window.${FLAG} = ${String(isOn)}; dispatchEvent(new Event('${FLAG}'))`;
  await page.addInitScript(script);
  await page.evaluate(script);
}
