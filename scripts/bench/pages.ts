/** Opens the pages that the benchmark measures. */
import type { BrowserContext, Page } from 'playwright';

/**
 * Opens a page in a window of its own. `context.newPage()` would open a tab, and Chromium slows the animation frames
 * of every tab that is not in front.
 */
export async function openWindow(context: BrowserContext): Promise<Page> {
  const cdp = await context.browser()?.newBrowserCDPSession();
  if (cdp === undefined) throw new Error('The benchmark’s browser has closed.');
  const [page] = await Promise.all([
    context.waitForEvent('page'),
    cdp.send('Target.createTarget', { url: 'about:blank', newWindow: true }),
  ]);
  await cdp.detach();
  return page;
}

/** Shows the stage of each URL in a window, for as long as `use` takes. */
export async function withPages<Result>(
  context: BrowserContext,
  urls: readonly string[],
  use: (pages: readonly Page[]) => Promise<Result>,
): Promise<Result> {
  const pages: Page[] = [];
  for (const url of urls) {
    const page = await openWindow(context);
    await page.goto(url);
    await stageAtRest(page);
    pages.push(page);
  }
  const result = await use(pages);
  for (const page of pages) await page.close();
  return result;
}

/** Stores a run file in the page at `url`, and returns the URL of its first frame. */
export async function openRun(context: BrowserContext, url: string, text: string): Promise<string> {
  const page = await openWindow(context);
  await page.goto(`${url}#/work`);
  const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await page.getByLabel('Open a file').setInputFiles(file);
  await page.waitForURL(/#\/run\//);
  await stageAtRest(page);
  const first = page.url().replace(/\d+$/, '0');
  await page.close();
  return first;
}

function stageAtRest(page: Page): Promise<void> {
  return page.locator('[data-idle="true"] svg.stage').first().waitFor();
}
