import { beforeEach, expect, test, vi } from 'vitest';
import { WORK_FILE_BYTES_MAX } from '#base/limits';
import { readAs } from '#documents/files/read-file';
import { PICTURES } from '#documents/files/testing/pictures';
import { writeWork } from '#documents/files/work-format';
import { writePlaylist } from '#documents/files/write-playlist';
import { readPlaylist } from '#app/show/present/playlists/playlist-file';
import { IndexedDbKeyValue } from '#worker/storage/indexed-db';
import { exercise, lesson, PAIR } from '#worker/testing/lesson';
import { grownBranch, produce } from '#worker/testing/stored';
import type { Tab } from '#worker/testing/worlds';
import { ANSWERS_KEY, PLAYLIST_START, PROGRESS_KEY } from '../../ui/saved-work/keys';
import { abortWritesOf, profileWith } from '../../ui/saved-work/testing/tabs';
import { reportOf } from './report';
import { Browser } from './testing/browser';

const TALK = `${PLAYLIST_START}p-0a0a0a0a`;

const talk = (title: string, scenarioId = lesson.id) =>
  writePlaylist({ title, items: [{ modelId: 'minikafka', scenarioId, beat: 'start', note: '' }] });

beforeEach(() => {
  profileWith();
});

/** A browser with a talk, progress and a branch, and its file. */
async function withWork() {
  const browser = new Browser();
  const runId = await browser.visit((tab, work) => {
    work.update(TALK, () => talk('副本 \u202e\ud800'));
    work.update(PROGRESS_KEY, () => '{"a":"finished"}');
    return grownBranch(tab);
  });
  return { browser, runId, ...(await browser.save()) };
}

async function extend(tab: Tab, runId: string, value: string): Promise<void> {
  const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
  await tab.ask({ type: 'perform', command: produce(value), after: run.frames - 1 });
}

test('a stored photo leaves without its metadata, and its talk is still known', async () => {
  const picture = { description: 'A rack', data: `data:image/jpeg;base64,${PICTURES.jpeg.tagged}` };
  const slide = { slide: 'title', heading: 'Racks', text: '', note: '', picture } as const;
  const browser = new Browser();
  await browser.visit((_, work) => {
    work.update(TALK, () => writePlaylist({ title: 'Old', items: [slide] }));
    return Promise.resolve();
  });
  const { text } = await browser.save();
  expect(text).toContain(PICTURES.jpeg.plain);
  const before = await browser.stored();
  await browser.open(text);
  expect(await browser.stored()).toEqual(before);
});

test('a file that is cut short or changed anywhere changes nothing', async () => {
  const { text } = await withWork();
  const damaged = [
    ...[0.1, 0.5, 0.99].map((share) => text.slice(0, share * text.length)),
    text.replace('kept', 'lost'),
    text.replace('finished', 'begun'),
    text.replace(/\n.*"key":"run\/.*/, ''),
  ];
  const empty = new Browser();
  for (const each of damaged) await expect(empty.open(each)).rejects.toThrow('or damaged');
  expect(await empty.stored()).toEqual({});
});

test.each([
  ['a talk that cannot be read', { key: `${TALK}b`, text: '{}' }],
  ['a lesson that cannot be read', { key: 'lesson/my-1', text: '{}' }],
  ['progress that cannot be read', { key: PROGRESS_KEY, text: '7' }],
  ['a key that is no work', { key: 'session', text: '{"runId":"a"}' }],
])('%s is found before anything is written', async (_, entry) => {
  const entries = readAs('work', { ...(await withWork()), name: null });
  const empty = new Browser();
  await expect(
    empty.open(writeWork([...entries, { ...entry, versions: ['0'] }])),
  ).rejects.toThrow();
  expect(await empty.stored()).toEqual({});
});

test('progress and first answers add up, and neither side loses its own', async () => {
  const saved = async (browser: Browser, progress: object, answers: object) => {
    await browser.visit((_, work) => {
      work.update(PROGRESS_KEY, () => JSON.stringify(progress));
      work.update(ANSWERS_KEY, () => JSON.stringify(answers));
    });
    return (await browser.save()).text;
  };
  const browser = new Browser();
  const older = await saved(browser, { a: 'finished', b: 'begun' }, { 'a 1': 'ours' });
  const progress = { a: 'begun', b: 'finished', c: 'begun' };
  await browser.open(await saved(new Browser(), progress, { 'b 1': 'b', 'a 1': 'theirs' }));
  const stored = await browser.stored();
  expect(
    [PROGRESS_KEY, ANSWERS_KEY].map((key): unknown => JSON.parse(String(stored[key]))),
  ).toEqual([
    { a: 'finished', b: 'finished', c: 'begun' },
    { 'a 1': 'ours', 'b 1': 'b' },
  ]);
  await browser.open(older);
  expect(await browser.stored()).toEqual(stored);
});

test('a solved exercise moves with the run that solved it', async () => {
  const { browser, runId } = await withWork();
  const solvedBy = { runId, frame: 9 };
  const puts = [[`exercise/${exercise.id}`, JSON.stringify(solvedBy)]] as const;
  await (await IndexedDbKeyValue.open()).write({ puts, deletes: [] });
  const { text } = await browser.save();
  const other = new Browser();
  await other.visit(async (tab, work) => {
    expect(await other.openIn(tab, work, text)).toMatchObject({ exercises: 1 });
    const { catalogue } = await tab.ask({ type: 'catalogue' });
    expect(catalogue.exercises).toMatchObject([{ solvedBy }]);
  });
  expect(await other.open(text)).toMatchObject({ exercises: 0 });
});

test('the file is ASCII, and opens after an editor has reformatted it', async () => {
  const { text } = await withWork();
  expect(text).toMatch(/^[\n -~]+$/);
  const other = new Browser();
  await other.open(JSON.stringify(JSON.parse(text), null, '\t').replaceAll('\n', '\r\n'));
  expect((await other.stored())[TALK]).toBe(talk('副本 \u202e\ud800'));
});

test('cancelling at any pause changes nothing', async () => {
  const { text } = await withWork();
  let cancelled = 0;
  for (; ; cancelled += 1) {
    let pauses = 0;
    const browser = new Browser({
      pauseEveryMs: 0,
      onProgress(progress) {
        if (pauses++ >= cancelled) progress?.controller.abort();
      },
    });
    const error = await browser.open(text).then(() => null, String);
    if (error === null) break;
    expect([error, await browser.stored()]).toEqual([expect.stringContaining('cancelled'), {}]);
  }
  expect(cancelled).toBeGreaterThan(4);
});

test('damaged work is named and left out, so that the file opens', async () => {
  const { browser, runId } = await withWork();
  await browser.visit(async (_, work) => {
    work.update(`${TALK}b`, () => '{');
    const puts = [
      [`run/${runId}/commands/0`, '[]'],
      ['lesson/my-1', '{'],
    ] as const;
    await (await IndexedDbKeyValue.open()).write({ puts, deletes: [] });
  });
  const { text, leftOut } = await browser.save();
  expect(leftOut).toEqual([expect.stringContaining('Branch 1'), 'my-1', '1 talk']);
  expect(await new Browser().open(text)).toMatchObject({ runs: [], talks: [{ outcome: 'added' }] });
});

test('a file at the limit opens', async () => {
  await new Browser().visit(async (tab) => {
    const entry = (length: number) => ({ key: 'a', versions: [], text: 'x'.repeat(length) });
    const room = WORK_FILE_BYTES_MAX - writeWork([entry(0)]).length;
    const { text } = await tab.ask({ type: 'saveWork', entries: [entry(room)] });
    expect((await tab.ask({ type: 'readWork', text, name: null })).entries).toHaveLength(1);
  });
});

test('work past the limit is not saved as a file that would not open', async () => {
  const entries = [{ key: 'a', versions: [], text: 'x'.repeat(WORK_FILE_BYTES_MAX) }];
  const { reason } = await new Browser().visit((tab) => tab.fail({ type: 'saveWork', entries }));
  expect(reason).toContain('Your work takes 65 MiB, and one file can hold 64 MiB');
});

test('the file rescues what full storage did not take', async () => {
  const { browser, runId } = await withWork();
  const { text } = await browser.visit(async (tab, work) => {
    const full = abortWritesOf(TALK);
    work.update(TALK, () => talk('Last edit'));
    await work.settled();
    full.mockRestore();
    const runIsFull = abortWritesOf(`run/${runId}`);
    await extend(tab, runId, 'last');
    return await browser.saveIn(tab, work).finally(() => {
      runIsFull.mockRestore();
    });
  });
  const { runs, talks } = await browser.open(text);
  expect([...runs, ...talks].map(({ outcome }) => outcome)).toEqual(['replaced', 'replaced']);
  expect((await browser.stored())[TALK]).toBe(talk('Last edit'));
});

test('if storage takes only the runs, the page says so, and a second try adds the rest', async () => {
  const { text } = await withWork();
  const other = new Browser();
  const full = abortWritesOf(TALK);
  await expect(other.open(text)).rejects.toThrow('open the file again');
  full.mockRestore();
  expect(reportOf(await other.open(text)).parts).toEqual([
    { text: 'The file added:', items: ['1 talk', 'Progress in 1 scenario'] },
  ]);
});

test('a run that is on screen continues from the file’s newer version', async () => {
  const { browser, runId, text } = await withWork();
  const other = new Browser();
  await other.open(text);
  await other.visit((tab) => extend(tab, runId, 'newer'));
  const newer = await other.save();
  await browser.visit(async (tab, work) => {
    await tab.ask({ type: 'openRun', runId, frame: null });
    await browser.openIn(tab, work, newer.text);
    await expect.poll(() => tab.notices).toMatchObject([{ run: { runId, commandCount: 7 } }]);
    const { run } = await tab.ask({ type: 'undo' });
    expect(run).toMatchObject({ runId, commandCount: 6, storage: { trouble: null } });
  });
});

test('a command that another tab stores during a merge is not overwritten', async () => {
  const { browser, runId, text } = await withWork();
  const other = new Browser();
  await other.open(text);
  await other.visit((tab) => extend(tab, runId, 'theirs'));
  const newer = await other.save();
  const write = Reflect.get(IndexedDbKeyValue.prototype, 'write');
  vi.spyOn(IndexedDbKeyValue.prototype, 'write').mockImplementationOnce(async function (
    this: IndexedDbKeyValue,
    change,
  ) {
    await browser.visit((tab) => extend(tab, runId, 'ours'));
    await write.call(this, change);
  });
  await expect(browser.open(newer.text)).rejects.toThrow('another tab');
  expect((await browser.stored())[`run/${runId}/commands/0`]).toContain('ours');
});

test('longer live play continues a run, and is no second run', async () => {
  const [browser, other] = [new Browser(), new Browser()];
  const { run } = await browser.visit(async (tab) => {
    const options = { modelId: 'minikafka', config: PAIR, scenarioId: null, title: 'Live' };
    await tab.ask({ type: 'createRun', ...options });
    return await tab.ask({ type: 'advanceLive', untilMs: 1_000 });
  });
  const older = await browser.save();
  await other.open(older.text);
  await other.visit(async (tab) => {
    await tab.ask({ type: 'openRun', runId: run.runId, frame: null });
    await tab.ask({ type: 'advanceLive', untilMs: 2_000 });
  });
  expect((await browser.open((await other.save()).text)).runs).toMatchObject([
    { outcome: 'replaced' },
  ]);
  expect((await browser.open(older.text)).runs).toMatchObject([{ outcome: 'known' }]);
});

test('the copy of a lesson that both have changed takes its talk, its branch and its progress along', async () => {
  const [browser, other] = [new Browser(), new Browser()];
  const { id } = await browser.visit((tab) => tab.ask({ type: 'copyLesson', id: lesson.id }));
  await other.open((await browser.save()).text);
  await browser.visit((tab) => tab.ask({ type: 'renameLesson', id, title: 'Ours' }));
  const runId = await other.visit(async (tab, work) => {
    await tab.ask({ type: 'renameLesson', id, title: 'Theirs' });
    await tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
    work.update(TALK, () => talk('Talk', id));
    work.update(PROGRESS_KEY, () => JSON.stringify({ [id]: 'finished' }));
    return (await tab.ask({ type: 'perform', command: produce('x'), after: 7 })).run.runId;
  });
  const { parts } = reportOf(await browser.open((await other.save()).text));
  expect(parts.at(-1)?.items).toEqual(['The lesson “Theirs”']);
  await browser.visit(async (tab, work) => {
    const copy = `${id}-2`;
    expect(readPlaylist(work.read(TALK) ?? '').items).toMatchObject([{ scenarioId: copy }]);
    expect(work.read(PROGRESS_KEY)).toBe(JSON.stringify({ [copy]: 'finished' }));
    const parent = await tab.ask({ type: 'openScenario', scenarioId: copy, at: 0 });
    expect(parent.run).toMatchObject({ title: 'Theirs', storage: { trouble: null } });
    const { run } = await tab.ask({ type: 'openRun', runId, frame: null });
    expect(run).toMatchObject({
      scenarioId: copy,
      family: [{ runId: parent.run.runId }, { runId }],
    });
  });
});
