// The page that is filmed: opened once, then told what to show, picture by picture.
import { waitForFonts } from './fonts.mjs';

/** Opens the filmed page of a site. Answers a Stage. */
export async function openStage(site, { width, height, theme, lang = 'en' }) {
  const context = await site.browser.newContext({
    viewport: { width, height },
    colorScheme: theme,
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
    locale: 'en-GB',
    timezoneId: 'UTC',
  });
  const page = await context.newPage();
  const problems = [];
  page.on('pageerror', (error) => problems.push(error.message));
  await page.goto(`${site.url}?film&lang=${lang}#/minikafka/shrink-recover-fence/0`);
  const opened = page.waitForFunction(() => window.isrscopeFilm !== undefined);
  await opened.catch((error) => {
    throw new Error(`the page to record did not start: ${problems[0] ?? error.message}`, {
      cause: error,
    });
  });
  await page.waitForSelector('[data-idle="true"]');
  await waitForFonts(page);
  const cdp = await context.newCDPSession(page);
  const capture = async () => {
    const [problem] = problems;
    if (problem !== undefined) throw new Error(problem);
    const options = { format: 'png', optimizeForSpeed: true };
    return (await cdp.send('Page.captureScreenshot', options)).data;
  };
  return {
    catalogue: () => page.evaluate(() => window.isrscopeFilm.catalogue()),
    /** Opens a scenario by id, or a run file given as `name` and `text`. Returns its script. */
    open: async (subject, tryAt) => {
      const script = await page.evaluate(
        (args) => window.isrscopeFilm.open(...args).catch((error) => ({ failure: error.message })),
        [subject, tryAt],
      );
      if ('failure' in script) throw new Error(script.failure);
      await page.waitForSelector('[data-idle="true"]');
      return script;
    },
    /** Opens a comparison by its URL hash, and returns its script. */
    openComparison: (hash) =>
      page.evaluate((name) => window.isrscopeFilm.openComparison(name), hash),
    /** A video frame as a PNG in base64. Throws what the page throws. */
    picture: async (shown) => {
      await page.evaluate((wanted) => window.isrscopeFilm.show(wanted), shown);
      return await capture();
    },
    /** Like `picture`, but the stage fills the window. */
    stageOnly: async (view) => {
      await page.evaluate((wanted) => window.isrscopeFilm.showStage(wanted), view);
      return await capture();
    },
    setTheme: (colorScheme) => page.emulateMedia({ colorScheme }),
    front: () => page.bringToFront(),
    close: () => context.close(),
  };
}
