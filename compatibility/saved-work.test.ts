import { expect, test } from 'vitest';
import { transact } from '#app/ui/saved-work/database';
import type { SavedWork } from '#app/ui/saved-work/store.svelte.ts';
import { abortWritesOf, profileWith } from '#app/ui/saved-work/testing/tabs';
import { RELEASE_0_5, RELEASES, restoreDatabases } from './release';

const STAYS_IN_LOCAL_STORAGE =
  /^isrscope\.(check-tables\/1|detail|editor|exercise|export|inspector|language|picture-caption|pins\/.*|talk-minutes|theme)$/;

const workIn = (tab: SavedWork) =>
  Object.fromEntries(tab.settledKeys('isrscope.').map((key) => [key, tab.read(key)]));

test.each(RELEASES.filter(({ storage }) => storage.indexedDB.length === 1))(
  'the work of $commit moves to IndexedDB, despite interruptions and a second tab',
  async ({ storage }) => {
    const { openTab, items } = profileWith(storage.localStorage);
    const work = Object.fromEntries(
      Object.entries(items).filter(([key]) => !STAYS_IN_LOCAL_STORAGE.test(key)),
    );
    for (const key of Object.keys(work)) {
      const interruption = abortWritesOf(key);
      const tab = await openTab();
      expect(workIn(tab)).toEqual(work);
      expect((await transact()).size).toBe(0);
      await tab.close();
      interruption.mockRestore();
    }
    expect((await Promise.all([openTab(), openTab()])).map(workIn)).toEqual([work, work]);
    expect(items).toMatchObject(storage.localStorage);

    for (const key of Object.keys(items)) localStorage.removeItem(key);
    expect(workIn(await openTab())).toEqual(work);
  },
);

test('the work database of 157aa006 opens, and an original in localStorage does not replace its edited copy', async () => {
  const { indexedDB, localStorage } = RELEASE_0_5.storage;
  const { openTab } = profileWith(localStorage);
  await restoreDatabases(indexedDB);
  const stored = indexedDB.find(({ name }) => name === 'isrscope-work')?.stores['keyval'] ?? {};
  const work = Object.entries(stored).filter(([key]) => key.startsWith('isrscope.'));
  expect(work).toHaveLength(16);
  expect(workIn(await openTab())).toEqual(Object.fromEntries(work));
});
