import { describe, expect, test } from 'vitest';
import { reportOf } from '#app/write/all-work/report';
import { Browser } from '#app/write/all-work/testing/browser';
import { readRoute, requestOf } from '#app/ui/routes/route';
import { profileWith } from '#app/ui/saved-work/testing/tabs';
import { cli } from '#hosts/cli/testing/terminal';
import { scenarios } from '#content/catalogue';
import { defined } from '#sim/core/testing/defined';
import { textOfCode } from '#documents/files/link-code';
import { problemOf } from '#documents/files/playlist-problem';
import { readAs } from '#documents/files/read-file';
import { isStep } from '#documents/lessons/playlist';
import { readPlaylist } from '#app/show/present/playlists/playlist-file';
import { WORK_KINDS } from '#tools/drills/page/homework/work-kinds';
import { openTab, type Tab } from '#worker/testing/worlds';
import { endState } from './end-state';
import { expectCsv } from './output';
import { restoreDatabases } from './release';
import { RELEASE_0_6, type ReleasedLesson, type ReleasedTry } from './release-0-6';
import { RELEASE_0_7 } from './release-0-7';
import { expectWrittenWhole } from './upgraded';
import { tryItOf } from '#worker/protocol/run-kind';

const idIn = (address: string) => address.replace(/.*\//, '');
const openLink = (tab: Tab, link: string) => tab.ask(defined(requestOf(readRoute(link).route)));
const asInJson = (text: string) => JSON.stringify(text).slice(1, -1);

async function expectTry(tab: Tab, link: string, released: ReleasedTry['tryIt']) {
  const opened = await openLink(tab, link);
  const { value, option, result } = defined(tryItOf(opened.run));
  expect({ value, option, outcome: result.outcome }).toEqual(released);
  return opened;
}

async function expectLesson(tab: Tab, id: string, lesson: ReleasedLesson) {
  const { title, frames, captionFrame, caption, ending, end, keeps = [] } = lesson;
  const { run } = await tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
  expect(run).toMatchObject({ title, frames, ...(ending && { conclusion: ending }) });
  expect(run.steps.find(({ frame }) => frame === captionFrame)?.text).toContain(caption);
  expect(await endState(tab, frames)).toEqual(end);
  const { text } = await tab.ask({ type: 'exportLesson', id });
  for (const kept of keeps) expect(text).toContain(asInJson(kept));
  if (lesson.try === undefined) return;
  const { at, tryIt, frame, question } = lesson.try;
  expect(await expectTry(tab, `#/kafka/${id}/${at}`, tryIt)).toMatchObject({
    frame,
    run: { frames: lesson.try.frames, tryIt: { question } },
  });
}

describe.each([
  { release: RELEASE_0_6, workKeys: 13 },
  { release: RELEASE_0_7, workKeys: 10 },
])('$release.commit', ({ release, workKeys }) => {
  const { expected } = release;
  const LESSONS = [expected.lesson, ...expected.moreLessons];

  describe.each([
    [
      'its storage',
      async (browser: Browser) => {
        profileWith(release.storage.localStorage);
        browser.select();
        await restoreDatabases(release.storage.indexedDB);
      },
    ],
    [
      'its file of all work',
      async (browser: Browser) => {
        profileWith({});
        await browser.open(release.text('all.work.json'));
      },
    ],
  ])('a browser with its work, from %s', (_source, fill) => {
    async function filled(): Promise<Browser> {
      const browser = new Browser({ scenarios }, WORK_KINDS);
      await fill(browser);
      return browser;
    }

    test('has every run, complete', async () => {
      const browser = await filled();
      await browser.visit(async (tab) => {
        for (const { address, title, frames, end, ending } of expected.runs) {
          const { run } = await tab.ask({ type: 'openRun', runId: idIn(address), frame: null });
          expect(run).toMatchObject({
            title,
            frames,
            storage: { trouble: null },
            ...(ending && { conclusion: ending }),
          });
          expect(await endState(tab, frames), title).toEqual(end);
        }
      });
    });

    test('has every lesson, complete', async () => {
      const browser = await filled();
      await browser.visit(async (tab) => {
        for (const lesson of LESSONS) await expectLesson(tab, idIn(lesson.address), lesson);
      });
    });

    test('gets no copies from opening that release’s file of all work', async () => {
      const browser = await filled();
      const report = reportOf(await browser.open(release.text('all.work.json')));
      expect(report).toMatchObject({ title: 'Nothing was changed' });
    });

    test('has the progress, the talks and the homework, and saves every text again', async () => {
      const browser = await filled();
      const stored = defined(
        release.storage.indexedDB.find(({ name }) => name === 'isrscope-work'),
      );
      const work = Object.entries(defined(stored.stores['keyval'])).filter(([key]) =>
        /^isrscope\.(answers|challenges|goals|progress|playlist|homework|drill)/.test(key),
      );
      expect(work).toHaveLength(workKeys);
      await browser.visit((_tab, saved) => {
        for (const [key, value] of work) {
          const read = key.includes('playlist') ? readPlaylist : String;
          expect(read(defined(saved.read(key))), key).toEqual(read(value));
        }
      });
      const { text, leftOut } = await browser.save();
      expect(leftOut).toEqual([]);
      const entries = readAs('work', { text, name: null });
      const texts = entries.map((entry) => entry.text).join();
      for (const kept of expected.keeps) expect(texts).toContain(asInJson(kept));
    });
  });

  describe('in an empty browser', () => {
    test.each(expected.runs.filter(({ file }) => file?.endsWith('.isrscope.json')))(
      'the file $file opens, complete',
      async ({ file, title, frames, end }) => {
        const tab = openTab({ scenarios });
        const { run } = await tab.ask({ type: 'importRun', text: release.text(defined(file)) });
        expect(run).toMatchObject({ title, frames });
        expect(await endState(tab, frames)).toEqual(end);
      },
    );

    test.each(expected.runLinks)('the link $file opens at its frame', async (link) => {
      const { title, frames, end } = defined(expected.runs.find(({ name }) => name === link.run));
      const tab = openTab({ scenarios });
      const opened = await openLink(tab, release.text(link.file).trim());
      expect(opened).not.toHaveProperty('warning');
      expect(opened).toMatchObject({ frame: link.frame, run: { title, frames } });
      expect(await endState(tab, frames)).toEqual(end);
    });

    test.each(
      LESSONS.flatMap((lesson) =>
        [lesson.file, lesson.markdown].flatMap((name) => (name ? [{ name, lesson }] : [])),
      ),
    )('the lesson $name opens, complete', async ({ name, lesson }) => {
      const tab = openTab({ scenarios });
      const text = release.text(name);
      const { id, problems } = await tab.ask({ type: 'addLesson', text, name, keep: true });
      const { mayWarnOf } = expected;
      expect(
        problems.filter((each) => mayWarnOf === undefined || !each.includes(mayWarnOf)),
      ).toEqual([]);
      await expectLesson(tab, id, lesson);
    });

    test.each(LESSONS)('the link $link opens its lesson, complete', async (lesson) => {
      const tab = openTab({ scenarios });
      const { run } = await openLink(tab, release.text(lesson.link).trim());
      await expectLesson(tab, defined(run.scenarioId), lesson);
    });

    const { playlist, morePlaylists } = expected;

    test.each(
      [playlist, ...morePlaylists].flatMap((talk) =>
        [talk.link, talk.file].flatMap((source) => (source ? { ...talk, source } : [])),
      ),
    )('the talk $source opens, and every item still exists', async (released) => {
      const { source, link, file, note, keeps = [], withoutNotes } = released;
      const given = release.text(source).trim();
      const text = source === link ? await textOfCode(given.replace('#/playlists/', '')) : given;
      const talk = readAs('playlist', { text, name: null });
      expect(talk.title).toBe(released.title);
      expect(talk.items).toHaveLength(released.items);
      const notes = talk.items.map((item) => item.note).filter(Boolean);
      expect(notes).toEqual(withoutNotes ? [] : expect.arrayContaining([note, ...keeps]));
      // A link of 0.7.0 has only the part of a lesson that its talk shows.
      const isWhole = file !== undefined && (source === file || release === RELEASE_0_6);
      expectWrittenWhole(talk, isWhole ? release.text(file) : text);
      const { catalogue } = await openTab({ scenarios }).ask({ type: 'catalogue' });
      const known = catalogue.chapters.flatMap((chapter) => chapter.scenarios);
      const carried = talk.lessons.map(({ id }) => id);
      for (const item of talk.items)
        if (!isStep(item) || !carried.includes(item.scenarioId))
          expect(problemOf(item, known)).toBeNull();
    });
  });

  test.each(expected.commandLine)('isrscope $args works on what it wrote', async (command) => {
    const { args, csv, json, lastLine, never, exitCodes = [0] } = command;
    const file = defined(args.at(-1));
    const input = file.endsWith('.link.txt')
      ? `https://example.org/${release.text(file).trim()}`
      : release.path(file);
    const { code, stdout, stderr } = await cli([...args.slice(0, -1), input]);
    expect(exitCodes, stderr).toContain(code);
    const rowsOf = (text: string) => text.trim().split(/\r?\n/);
    if (csv !== undefined) expectCsv(stdout, release.text(csv));
    if (json !== undefined) expect(JSON.parse(stdout)).toMatchObject(json);
    if (lastLine !== undefined)
      expect(JSON.parse(defined(rowsOf(stdout).at(-1)))).toMatchObject(lastLine);
    if (never !== undefined) expect(stdout + stderr).not.toContain(never);
  });
});

test.each(RELEASE_0_6.expected.places)('$link has its outcome', async ({ link, tryIt }) => {
  // The changelog has this upgrade step for a link to lesson 7's first Try it.
  const moved = link.replace('deposed-leader-is-fenced/try-', 'isolated-leader/try-');
  await expectTry(openTab({ scenarios }), moved, tryIt);
});
