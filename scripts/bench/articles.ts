/** The time until a lesson's first picture on a slow connection, as an article and in the player. */
import { median } from 'd3';
import type { Browser } from 'playwright';

/** 1.6 Mbit/s with a round trip of 150 ms. */
const CONNECTION = {
  offline: false,
  latency: 150,
  downloadThroughput: 200_000,
  uploadThroughput: 90_000,
};
const LESSONS = ['follower-leaves-the-isr', 'one-crash-many-partitions'];

export async function articlesTable(
  browser: Browser,
  url: string,
  isTiny: boolean,
): Promise<string[][]> {
  const rounds = isTiny ? 1 : 5;
  const rows = [['First picture, throttled', 'Article', 'Player', 'Ratio (target 0.33×)']];
  for (const id of isTiny ? LESSONS.slice(0, 1) : LESSONS) {
    const [articles, players]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round += 1) {
      articles.push(await firstPictureMs(browser, `${url}learn/${id}/`));
      players.push(await firstPictureMs(browser, `${url}#/kafka/${id}/0`));
    }
    const [article, player] = [median(articles) ?? NaN, median(players) ?? NaN];
    rows.push([
      id,
      `${Math.round(article)} ms`,
      `${Math.round(player)} ms`,
      `${(article / player).toFixed(2)}×`,
    ]);
  }
  return rows;
}

/** From the start of a first visit until the paint after a stage is laid out. */
async function firstPictureMs(browser: Browser, url: string): Promise<number> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  try {
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send('Network.enable');
    await session.send('Network.emulateNetworkConditions', CONNECTION);
    await page.addInitScript(() => {
      const look = (): void => {
        const isShown = [...document.querySelectorAll('svg.stage')].some((stage) =>
          stage.checkVisibility(),
        );
        requestAnimationFrame(isShown ? () => performance.mark('picture') : look);
      };
      requestAnimationFrame(look);
    });
    await page.goto(url, { waitUntil: 'commit' });
    const time = await page.waitForFunction(
      () => performance.getEntriesByName('picture')[0]?.startTime,
    );
    return (await time.jsonValue()) ?? NaN;
  } finally {
    await context.close();
  }
}
