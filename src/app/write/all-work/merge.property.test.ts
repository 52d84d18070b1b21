/**
 * Three browsers change the same talk, lesson and run, and exchange files in any order. Each change appends a new
 * mark, so a version's marks say what it was edited from, and the test knows which versions must be there.
 */
import * as fc from 'fast-check';
import { storedParts } from '#documents/files/stored-lesson';
import type { Tab } from '#worker/testing/worlds';
import { expect, test } from 'vitest';
import { readAs } from '#documents/files/read-file';
import { writePlaylist } from '#documents/files/write-playlist';
import { readPlaylist } from '#app/show/present/playlists/playlist-file';
import { caseCount } from '#testing/random-cases';
import { lesson, PAIR } from '#worker/testing/lesson';
import { produce } from '#worker/testing/stored';
import { PLAYLIST_START, SOLVED_KEY } from '../../ui/saved-work/keys';
import { joinWords } from '../../ui/saved-work/parse';
import { profileWith } from '../../ui/saved-work/testing/tabs';
import { Browser } from './testing/browser';

const KINDS = ['talk', 'lesson', 'run'] as const;
type Kind = (typeof KINDS)[number];

/** The marks of each version by its id, such as `1.4.`, and the solved challenges. */
type Work = Record<Kind, Map<string, string>> & { solved: readonly string[] };

const talkText = (marks: string, title = 'Talk') =>
  writePlaylist({ title, items: [{ slide: 'section', heading: 'A', text: '', note: marks }] });

async function workIn(browser: Browser): Promise<Work> {
  const work: Work = { talk: new Map(), lesson: new Map(), run: new Map(), solved: [] };
  for (const [key, value] of Object.entries(await browser.stored())) {
    const text = String(value);
    const [, id = ''] = key.split('/');
    if (key === SOLVED_KEY) work.solved = text.split(' ');
    if (key.startsWith(PLAYLIST_START)) work.talk.set(key, readPlaylist(text).items[0]?.note ?? '');
    if (key.startsWith('lesson/'))
      work.lesson.set(
        id,
        readAs('lesson', { text: storedParts(text).lessonText, name: null }).summary,
      );
    if (/^run\/run-.*\/commands\/0$/.test(key))
      work.run.set(
        id,
        (JSON.parse(text) as { values: string[] }[]).map(({ values }) => values).join(''),
      );
  }
  return work;
}

async function typeSummary(tab: Tab, id: string, summary: string): Promise<void> {
  const { text: old, checksum } = await tab.ask({ type: 'loadLesson', id });
  const text = old.replace(/^summary: .*/m, `summary: "${summary}"`);
  await tab.ask({ type: 'saveLesson', id, text, checksum });
}

async function begin(browser: Browser): Promise<void> {
  await browser.visit(async (tab, work) => {
    work.update(`${PLAYLIST_START}p-0a0a0a0a`, () => talkText('0.'));
    const { id } = await tab.ask({ type: 'copyLesson', id: lesson.id });
    await typeSummary(tab, id, '0.');
    const options = { modelId: 'minikafka', config: PAIR, scenarioId: null, title: 'Run' };
    await tab.ask({ type: 'createRun', ...options });
    await tab.ask({ type: 'perform', command: produce('0.'), after: 0 });
  });
}

async function edit(browser: Browser, kind: Kind, choice: number, mark: string): Promise<void> {
  const versions = [...(await workIn(browser))[kind]];
  const [id, marks] = versions[choice % versions.length] ?? [];
  if (id === undefined) return;
  await browser.visit(async (tab, work) => {
    work.update(SOLVED_KEY, (solved) => joinWords(solved, `lesson-${Number(mark)}`));
    if (kind === 'talk') {
      work.update(id, (text) => talkText(`${marks}${mark}`, readPlaylist(text ?? '').title));
    } else if (kind === 'lesson') {
      await typeSummary(tab, id, `${marks}${mark}`);
    } else {
      const { run } = await tab.ask({ type: 'openRun', runId: id, frame: null });
      await tab.ask({ type: 'perform', command: produce(mark), after: run.frames - 1 });
    }
  });
}

/** The versions that no other version was edited from. */
function newest(all: readonly string[]): readonly string[] {
  const isOlder = (one: string) => all.some((other) => other !== one && other.startsWith(one));
  return [...new Set(all)].filter((one) => !isOlder(one)).toSorted();
}

const action = fc.record({
  at: fc.nat(2),
  does: fc.constantFrom(...KINDS, 'save', 'open', 'open'),
  choice: fc.nat(9),
});

test('a merge keeps exactly the newest versions of both sides, and an earlier file changes nothing', async () => {
  profileWith();
  const actions = fc.array(action, { minLength: 12, maxLength: 30 });
  const property = fc.property(actions, async (list) => {
    const browsers = [new Browser(), new Browser(), new Browser()] as const;
    /** The files that each browser has saved or opened. */
    const seen: [Browser, string][] = [];
    const fileOf = async (browser: Browser) => {
      const { text } = await browser.save();
      seen.push([browser, text]);
      return { text, work: await workIn(browser) };
    };
    await begin(browsers[0]);
    const first = await fileOf(browsers[0]);
    const files = [first];
    await browsers[1].open(first.text);
    for (const [index, { at, does, choice }] of list.entries()) {
      const browser = browsers[at] ?? browsers[0];
      if (does === 'save') files.push(await fileOf(browser));
      else if (does !== 'open') await edit(browser, does, choice, `${index + 1}.`);
      else {
        const file = files[choice] ?? (await fileOf(browsers[choice % 3] ?? browser));
        const before = await workIn(browser);
        await browser.open(file.text);
        const after = await workIn(browser);
        for (const kind of KINDS) {
          const both = [...before[kind].values(), ...file.work[kind].values()];
          expect([...after[kind].values()].toSorted(), kind).toEqual(newest(both));
          // A link to this browser's version still leads to it, or to its continuation.
          for (const [id, marks] of before[kind])
            expect(after[kind].get(id)?.startsWith(marks)).toBe(true);
        }
        expect(new Set(after.solved)).toEqual(new Set([...before.solved, ...file.work.solved]));
        const stored = await browser.stored();
        const earlier = seen.filter(([one]) => one === browser).map(([, text]) => text);
        for (const text of [file.text, earlier[choice % earlier.length] ?? file.text])
          await browser.open(text);
        seen.push([browser, file.text]);
        expect(await browser.stored()).toEqual(stored);
      }
    }
  });
  await fc.assert(property, { numRuns: caseCount(10) });
});
