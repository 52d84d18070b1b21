/** The page that is recorded: it is opened once, and then told what to show, frame by frame. */
import type {
  Browser,
  BrowserContext,
  BrowserContextOptions,
  Frame,
  JSHandle,
  Page,
} from 'playwright';
import { siteUrlOf } from '#hosts/site/document';
import type { VideoFrameState } from '#app/show/video/layout/frames';
import type { DeckTask, Recording } from '#app/show/video/recording';
import type { RecordOptions } from './options';

/** The built page on a server of its own, and the browser that records it. */
export interface Site {
  readonly url: string;
  readonly browser: Browser;
  /** The path of the bundle of in-browser.ts. The files that it loads are beside it. */
  readonly encoder: string;
}

export type Stage = Awaited<ReturnType<typeof openStage>>;

/** An empty page that is the same on every machine. `capture` returns a PNG, or throws what the page has thrown. */
export async function openPage(
  { browser }: Site,
  options: BrowserContextOptions,
  prepare?: (context: BrowserContext) => Promise<void>,
) {
  const fixed = { serviceWorkers: 'block', locale: 'en-GB', timezoneId: 'UTC' } as const;
  const context = await browser.newContext({ ...fixed, ...options });
  await prepare?.(context);
  const page = await context.newPage();
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.message));
  const cdp = await context.newCDPSession(page);
  const capture = async (): Promise<Buffer> => {
    if (problems.length > 0) throw new Error(problems[0]);
    const png = await cdp.send('Page.captureScreenshot', { format: 'png', optimizeForSpeed: true });
    return Buffer.from(png.data, 'base64');
  };
  return { page, cdp, problems, capture };
}

/** The fonts come in a style sheet of their own, after the first paint. */
export async function waitForFonts(page: Page | Frame): Promise<void> {
  await page.waitForFunction(() => document.fonts.size > 0);
  await page.evaluate(() => Promise.all([...document.fonts].map((face) => face.load())));
}

type StageOptions = Pick<RecordOptions, 'width' | 'height' | 'theme' | 'lang'> &
  Partial<Pick<RecordOptions, 'frame'>>;

export async function openStage(site: Site, { width, height, theme, lang, frame }: StageOptions) {
  const { page, problems, capture } = await openPage(site, {
    viewport: { width, height },
    colorScheme: theme,
    reducedMotion: 'reduce',
  });
  await page.goto(`${site.url}?film&lang=${lang}#/minikafka/shrink-recover-fence/0`);
  const started = page.waitForFunction(() => window.isrscopeFilm);
  const recording = (await started.catch((cause: unknown) => {
    throw new Error(`the page to record did not start: ${problems[0] ?? String(cause)}`, { cause });
  })) as JSHandle<Recording>;
  const idle = () => page.waitForSelector('[data-idle="true"]');
  await idle();
  await waitForFonts(page);
  if (frame?.shows !== undefined) await recording.evaluate((it, size) => (it.size = size), frame);
  const siteUrl = siteUrlOf(process.env['SITE_URL']);
  await recording.evaluate((it, url) => (it.siteUrl = url), siteUrl);
  return {
    page,
    close: () => page.context().close(),
    scenarios: async () =>
      (await recording.evaluate((it) => it.catalogue())).chapters.flatMap((one) => one.scenarios),
    open: (...args: Parameters<Recording['open']>) =>
      recording
        .evaluate((it, given) => it.open(...given), args)
        .catch(rethrow)
        .finally(idle),
    /** A video frame as a PNG. */
    picture: (shown: VideoFrameState) =>
      recording
        .evaluate(async (it, given) => {
          const png = await (await it.paint(given)).convertToBlob();
          return await png.bytes();
        }, shown)
        .then((bytes) => Buffer.from(bytes), rethrow),
    exportDeck: (task: DeckTask) =>
      recording.evaluate((it, given) => it.exportDeck(given), task).catch(rethrow),
    deckProgress: () => recording.evaluate((it) => it.progress),
    stageOnly: (view: Parameters<Recording['showStage']>[0]) =>
      recording.evaluate((it, given) => it.showStage(given), view).then(capture, rethrow),
  };
}

/** Playwright puts its own call before the page's message, and a stack after it. */
export function rethrow(cause: unknown): never {
  const message = (cause as Error).message.replace(/^\w+\.evaluate: ([\w$]+: )?|\n +at [^]*/g, '');
  throw new Error(message, { cause });
}
