import type { Browser, BrowserContext, Page, PlaywrightTestOptions } from '@playwright/test';
import { BLANK_PAGE, emptyProfile } from './blank-page';

type Options = Pick<PlaywrightTestOptions, 'viewport' | 'colorScheme' | 'reducedMotion'>;

/**
 * One Chromium page for all the tests of a worker. With its process and its caches warm, the app opens for half the
 * CPU. `reset` undoes what a test did to it, or replaces it if that cannot be undone.
 */
export class SharedPage {
  private page: Page | null = null;
  private initScripts: AsyncDisposable[] = [];
  private isSpoiled = false;

  constructor(private readonly browser: Browser) {}

  /** A context with one blank page and nothing stored. */
  async lend({ viewport, colorScheme, reducedMotion }: Options): Promise<BrowserContext> {
    const page = (this.page ??= await this.open());
    if (viewport !== null) await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion, forcedColors: null, media: null });
    return page.context();
  }

  async reset(): Promise<void> {
    const { page } = this;
    if (page === null || page.isClosed() || this.isSpoiled || (await isFullScreen(page))) {
      await this.close();
      return;
    }
    const context = page.context();
    for (const event of ['console', 'pageerror', 'request']) page.removeAllListeners(event);
    for (const other of context.pages()) if (other !== page) await other.close();
    for (const script of this.initScripts.splice(0)) await script[Symbol.asyncDispose]();
    for (const routed of [page, context]) await routed.unrouteAll({ behavior: 'ignoreErrors' });
    await context.clearPermissions();
    await context.setOffline(false);
    await emptyProfile(page);
    await page.mouse.move(0, 0);
    const session = await context.newCDPSession(page);
    await session.send('Page.resetNavigationHistory');
    await session.detach();
  }

  async close(): Promise<void> {
    await this.page?.context().close();
    this.page = null;
    this.initScripts = [];
    this.isSpoiled = false;
  }

  private async open(): Promise<Page> {
    const context = await this.browser.newContext();
    const page = await context.newPage();
    page.on('crash', () => (this.isSpoiled = true));
    for (const target of [page, context]) {
      const add = target.addInitScript.bind(target);
      target.addInitScript = async (script, argument) => {
        const added = await add(script, argument);
        this.initScripts.push(added);
        return added;
      };
    }
    // A context's clock cannot be given back.
    const { clock } = context;
    Object.defineProperty(page, 'clock', {
      get: () => {
        this.isSpoiled = true;
        return clock;
      },
    });
    await page.goto(`./${BLANK_PAGE}`);
    return page;
  }
}

/** A window in full screen cannot be resized. */
function isFullScreen(page: Page): Promise<boolean> {
  return page.evaluate(() => document.fullscreenElement !== null);
}
