import { expect, test } from 'vitest';
import { METHOD_STEPS, textsOf } from '#content/questions/method';
import { METHOD_QUESTION } from '#base/input/method-question';
import { loadLanguage } from '#base/i18n/load';
import { choose } from '#base/i18n/texts';

/** The pages that have a figure of the same lesson as the method. Compiling the site's components is what takes long. */
async function pagesOfLesson() {
  const { siteJobs } = await import('./site-jobs');
  const { SITE_TOOLS } = await import('./tools');
  const job = (await siteJobs(SITE_TOOLS)).get('follower-leaves-the-isr');
  return (await job?.())?.pages ?? [];
}

test.each([
  ['en', '', 'From an alert to its cause', 'href="../../../#/drills"'],
  ['zh', 'zh/', '从告警到原因', 'href="../../../../?lang=zh#/drills"'],
] as const)(
  'the method has a page in %s, to which an alert leads',
  async (language, folder, title, drills) => {
    const pages = await pagesOfLesson();
    const pageAt = (wanted: string) => pages.find((each) => each.path === wanted);
    const path = `${folder}learn/questions/${METHOD_QUESTION}/`;
    const page = pageAt(path);
    expect(page?.title).toBe(title);
    expect(Object.values(page?.translations ?? {}).map((other) => pageAt(other)?.path)).toEqual([
      expect.stringContaining(METHOD_QUESTION),
    ]);
    expect(page?.body).toContain(drills);
    const texts = await loadLanguage(language);
    choose(texts);
    for (const { question, advice } of METHOD_STEPS.map(textsOf)) {
      expect(page?.body).toContain(question);
      expect(page?.body).toContain(advice);
    }
    expect(pageAt(`${folder}messages/UNDER_REPLICATED_PARTITIONS/`)?.body).toContain(`../${path}"`);
  },
);
