import { expect, test } from 'vitest';
import { Browser } from '#app/write/all-work/testing/browser';
import { readRoute, requestOf } from '#app/ui/routes/route';
import { profileWith } from '#app/ui/saved-work/testing/tabs';
import { scenarios } from '#content/catalogue';
import { defined } from '#sim/core/testing/defined';
import { openTab } from '#worker/testing/worlds';
import { restoreDatabases } from './release';
import { RELEASE_0_7 as release } from './release-0-7';

const { lesson, moreLessons, mistakes } = release.expected;
const DOCUMENTS = [lesson, ...moreLessons];

test.each(DOCUMENTS)('the stored text of $source is kept to the letter', async (document) => {
  const browser = new Browser({ scenarios });
  profileWith({});
  browser.select();
  await restoreDatabases(release.storage.indexedDB);
  await browser.visit(async (tab) => {
    const loaded = await tab.ask({ type: 'loadLesson', id: document.address.replace(/.*\//, '') });
    expect(loaded.text).toBe(release.text(document.source));
    expect(loaded.mistakes).toHaveLength(
      mistakes.find(({ file }) => file === document.source)?.count ?? 0,
    );
  });
});

test.each(
  DOCUMENTS.flatMap((document) =>
    [document.link, document.notesLink].map((file) => ({ ...document, file })),
  ),
)('$file has every step, and notes only if it was made with them', async (document) => {
  const tab = openTab({ scenarios });
  const opened = await tab.ask(
    defined(requestOf(readRoute(release.text(document.file).trim()).route)),
  );
  expect(opened).not.toHaveProperty('warning');
  expect(opened.run.steps).toEqual(
    expect.arrayContaining(
      document.steps.map(({ label, frame }) => expect.objectContaining({ label, frame }) as object),
    ),
  );
  const { text } = await tab.ask({ type: 'exportLesson', id: defined(opened.run.scenarioId) });
  expect(document.notes.filter((note) => text.includes(JSON.stringify(note)))).toEqual(
    document.file === document.notesLink ? document.notes : [],
  );
});
