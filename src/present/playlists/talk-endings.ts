import { pageTools, type TalkEnding } from '#app/run/page-tool';

let endings: readonly TalkEnding[] = [];

/** Loads the tools' slides together with a page that offers the talks, so that no talk is ever shown without them. */
export async function withTalkEndings<Page>(page: Promise<Page>): Promise<Page> {
  const loading = pageTools().flatMap(({ loadTalkEnding }) => loadTalkEnding?.() ?? []);
  [endings] = await Promise.all([Promise.all(loading), page]);
  return await page;
}

export const toolSlides: TalkEnding = (talkId) => endings.flatMap((ending) => ending(talkId));
