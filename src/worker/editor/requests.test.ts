import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import { readShareCode } from '#documents/files/share-code';
import { plantedDocument } from '#documents/files/testing/planted';
import { SERVED_PREFIX } from '#base/input/served-lesson';
import { lessonStepsOf } from '#documents/lessons/check';
import { LESSON_BYTES_MAX } from '#documents/lessons/lesson-limits';
import { caseCount } from '#testing/random-cases';
import type { Added, EditedLesson, OfferKind } from '../protocol/lessons';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openTab, type Tab } from '../testing/worlds';

const sample = (name: string) =>
  readFileSync(`src/documents/files/markdown/testing/${name}.md`, 'utf8');

const FAILOVER = `---
title: Mine
---

Three brokers.

## A write

\`\`\`run
# Only the author reads this comment.
produce a
wait until acknowledgement
\`\`\`

Saved.

## The leader crashes

\`\`\`run
crash 1
wait until election
\`\`\`
`;

/** A lesson of the course with all its parts, one with several partitions, and one of MiniKafka. */
const BUILT_IN = ['leader-failover', 'one-crash-many-partitions', 'shrink-recover-fence'].map(
  (id) => defined(scenarios.find((each) => each.id === id)),
);

function browser() {
  const store = new MemoryKeyValue();
  return () => openTab({ scenarios, openStore: () => Promise.resolve(store) });
}

/** A document in the editor, as the page drives it. Without a text, it is a new one. */
async function editorOf(tab: Tab, text?: string) {
  const { id } = await (text === undefined
    ? tab.ask({ type: 'newLesson' })
    : tab.ask({ type: 'addLesson', text, name: 'mine.md', keep: true }));
  const loaded = await tab.ask({ type: 'loadLesson', id });
  const editor = {
    id,
    text: loaded.text,
    saved: loaded as Omit<typeof loaded, 'text' | 'vocabulary'>,
    lineOf: (part: string) => editor.text.slice(0, editor.text.indexOf(part)).split('\n').length,
    lesson: async () => readAs('lesson', await tab.ask({ type: 'exportLesson', id })),
    frameAt: (line: number) =>
      Number(editor.saved.places?.findLast((each) => each.line <= line && each.at !== 'try')?.at),
    async type(typed: string) {
      editor.text = typed;
      const { checksum } = editor.saved;
      editor.saved = await tab.ask({ type: 'saveLesson', id, text: typed, checksum });
    },
    offers: (kind: OfferKind, line: number) =>
      tab.ask({ type: 'lessonOffers', id, kind, line, at: editor.frameAt(line) }),
    async add(line: number, added: Added) {
      const found = await tab.ask({ type: 'lessonInsertion', id, line, added });
      const at = editor.text.split('\n').slice(0, found.line).join('\n').length;
      await editor.type(editor.text.slice(0, at) + found.text + editor.text.slice(at));
      return found.text;
    },
    act: (line: number, command: Command) =>
      editor.add(line, { command, at: editor.frameAt(line) }),
  };
  return editor;
}

describe('a text with mistakes', () => {
  const BROKEN = FAILOVER.replace('crash 1', 'crsh 1').replace('produce a', 'produce a acks=7x 1=');

  test('has each marked on its line, and keeps the last good run', async () => {
    const editor = await editorOf(browser()(), FAILOVER);
    const { runId } = editor.saved;
    await editor.type(BROKEN);
    expect(editor.saved).toMatchObject({ runId, places: null, isStored: true });
    expect(editor.saved.mistakes).toMatchObject([
      { line: editor.lineOf('produce a'), isError: true },
      { line: editor.lineOf('crsh'), isError: true },
    ]);
    expect(editor.saved.mistakes[1]?.sentence).toContain('You may mean “crash”');
  });

  test('survives another tab, a rename, a copy, a deletion and a work file', async () => {
    const newTab = browser();
    const editor = await editorOf(newTab(), FAILOVER);
    const { id } = editor;
    await editor.type(BROKEN);
    const tab = newTab();
    const textOf = async (of: string, from = tab) =>
      (await from.ask({ type: 'loadLesson', id: of })).text;
    expect(await textOf(id)).toBe(BROKEN);
    await tab.ask({ type: 'renameLesson', id, title: 'A: “$&”' });
    const renamed = BROKEN.replace('title: Mine', () => 'title: "A: “$&”"');
    expect(await textOf(id)).toBe(renamed);
    const copy = await tab.ask({ type: 'copyLesson', id });
    expect(await textOf(copy.id)).toBe(renamed.replace('”"', '” (copy)"'));
    await tab.ask({ ...(await tab.ask({ type: 'deleteLesson', id })), type: 'restoreLesson', id });
    const { text } = await tab.ask({ type: 'saveWork', entries: [] });
    const elsewhere = browser()();
    const { entries } = await elsewhere.ask({ type: 'readWork', text, name: null });
    await elsewhere.ask({ type: 'mergeWork', entries, name: null });
    expect(await textOf(id, elsewhere)).toBe(renamed);
  });

  test.each(['', '```run', '---', '{', '## A\n```predict\n```', '<!--', '\0'])(
    'is stored, also if it is only %j',
    async (text) => {
      const newTab = browser();
      const editor = await editorOf(newTab(), FAILOVER);
      await editor.type(text);
      expect(editor.saved.mistakes).toContainEqual(expect.objectContaining({ isError: true }));
      expect((await newTab().ask({ type: 'loadLesson', id: editor.id })).text).toBe(text);
    },
  );
});

test('neither a link nor a JSON file has the comments of the text', async () => {
  const tab = browser()();
  const { id } = await editorOf(tab, FAILOVER);
  const code = defined((await tab.ask({ type: 'portableId', id, frame: null })).id);
  for (const { text } of [await readShareCode(code), await tab.ask({ type: 'exportLesson', id })]) {
    expect(text).toContain('Saved.');
    expect(text).not.toContain('Only the author');
  }
});

test('a text without a title keeps that of its file', async () => {
  const editor = await editorOf(browser()(), FAILOVER.replace('title: Mine', 'brokers: 3'));
  await editor.type(`${editor.text}\nMore.`);
  expect((await editor.lesson()).title).toBe('mine');
});

test('however two tabs interleave their saves, each tab’s last text is stored', async () => {
  const turns = fc.array(fc.tuple(fc.nat(40), fc.nat(40)), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(turns, async (delays) => {
      const newTab = browser();
      const tabs = [newTab(), newTab()] as const;
      const { id } = await editorOf(tabs[0], FAILOVER);
      const typeIn = async (side: 0 | 1) => {
        let saved: EditedLesson = await tabs[side].ask({ type: 'loadLesson', id });
        let text = '';
        for (const [turn, delay] of delays.entries()) {
          for (let tick = 0; tick < delay[side] * 3; tick += 1) await Promise.resolve();
          text = `${FAILOVER}\nTab ${side}, turn ${turn}.`;
          saved = await tabs[side].ask({ ...saved, type: 'saveLesson', text });
        }
        return text.replace(FAILOVER, '');
      };
      const lastLines = await Promise.all([typeIn(0), typeIn(1)]);
      const tab = newTab();
      const { entries } = await tab.ask({ type: 'ownLessons' });
      const stored = await Promise.all(
        entries.map((each) => tab.ask({ type: 'loadLesson', id: each.id })),
      );
      for (const line of lastLines) expect(stored.map(({ text }) => text).join()).toContain(line);
    }),
    { numRuns: caseCount(6) },
  );
});

test('a file with an error is stored once, under its name, for the editor to show', async () => {
  const tab = browser()();
  const text = FAILOVER.replace('title: Mine', 'brokers: 3').replace('crash 1', 'crsh 1');
  const open = () =>
    tab.ask({ type: 'openLessonFile', text: text.replaceAll('\n', '\r\n'), name: 'night.md' });
  const { id, problems } = await open();
  expect([problems.length, (await open()).id]).toEqual([1, id]);
  expect(await tab.ask({ type: 'loadLesson', id })).toMatchObject({ text, places: null });
  expect((await tab.ask({ type: 'ownLessons' })).entries).toMatchObject([{ title: 'night' }]);
  const tooLarge = text + 'x'.repeat(LESSON_BYTES_MAX);
  for (const refused of [
    { text: tooLarge, name: 'a.md' },
    { text: '{', name: 'a.json' },
  ])
    expect((await tab.fail({ type: 'openLessonFile', ...refused })).kind).toBe('input');
});

describe('a served file', () => {
  const id = `${SERVED_PREFIX}1`;

  test('keeps its last good version and only that run, and is not among the user’s lessons', async () => {
    const store = new MemoryKeyValue();
    const tab = openTab({ scenarios, openStore: () => Promise.resolve(store) });
    const save = (text: string) => tab.ask({ type: 'saveServedLesson', id, name: 'a.md', text });
    const open = () => tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
    const broken = FAILOVER.replace('crash 1', 'crsh 1');
    expect((await save(broken)).mistakes).toMatchObject([{ line: 20, isError: true }]);
    const first = await save(FAILOVER.replace('crash 1', 'pause 1'));
    await open();
    const second = await save(FAILOVER);
    expect((await open()).run.runId).toBe(second.runId);
    await save(`${FAILOVER}\nMore.`);
    expect(await save(broken)).toMatchObject({ runId: second.runId, text: broken });
    const keys = (await store.keys()).join();
    expect([first, second].map(({ runId }) => keys.includes(runId))).toEqual([false, true]);
    expect((await tab.ask({ type: 'ownLessons' })).entries).toEqual([]);
  });

  test('can be JSON, of which a copy is Markdown', async () => {
    const tab = browser()();
    const text = writeLesson(await (await editorOf(tab, FAILOVER)).lesson());
    const save = (own: string) =>
      tab.ask({ type: 'saveServedLesson', id, name: 'a.json', text: own });
    expect((await save(text)).mistakes).toEqual([]);
    const { mistakes } = await save(text.replace('"crash"', '"crsh"'));
    expect(text.split('\n')[defined(mistakes[0]).line - 1]).toContain('"crash"');
    const copy = await tab.ask({ type: 'copyLesson', id });
    expect((await tab.ask({ type: 'loadLesson', id: copy.id })).text).toContain('crash 1');
  });
});

test('a lesson that another tab has deleted is stored again by the next key', async () => {
  const newTab = browser();
  const editor = await editorOf(newTab(), FAILOVER);
  await newTab().ask({ type: 'deleteLesson', id: editor.id });
  await editor.type(`${FAILOVER}\nMore.`);
  expect((await newTab().ask({ type: 'loadLesson', id: editor.id })).text).toContain('More.');
});

test.each([...BUILT_IN.map(writeLesson), plantedDocument()].map((text, at) => ({ at, text })))(
  'stored lesson $at opens whole, and is the same once it is stored as a document',
  async ({ text }) => {
    const tab = browser()();
    const { id } = await tab.ask({ type: 'addLesson', text, name: null, keep: true });
    const exported = async () => readAs('lesson', await tab.ask({ type: 'exportLesson', id }));
    const before = await exported();
    const loaded = await tab.ask({ type: 'loadLesson', id });
    const saved = await tab.ask({ ...loaded, type: 'saveLesson' });
    expect(saved.places).not.toBeNull();
    expect(await exported()).toEqual(before);
  },
);

test('a heading shows the end of its step, and a command its own end', async () => {
  const tab = browser()();
  const editor = await editorOf(tab, FAILOVER);
  const { run } = await tab.ask({ type: 'openScenario', scenarioId: editor.id, at: 0 });
  const at = (part: string) => editor.frameAt(editor.lineOf(part));
  const [, written, elected] = run.steps.map(({ frame }) => frame);
  expect(['Three', '## A write', 'Saved', '## The leader'].map(at)).toEqual([
    0,
    written,
    written,
    elected,
  ]);
  expect(at('crash 1')).toBeGreaterThan(defined(written));
  expect(at('crash 1')).toBeLessThan(defined(elected));
});

test('actions on the stage are written with a wait for what follows', async () => {
  const editor = await editorOf(browser()());
  const act = async (command: Command) => (await editor.act(Infinity, command)).trim().split('\n');
  expect(await act({ type: 'produce', values: ['a'], acks: 'all' })).toEqual([
    '```run',
    'produce a',
    'wait until acknowledgement',
    'wait 100ms',
    '```',
  ]);
  expect(await act({ type: 'crash', node: 1 })).toEqual([
    'crash 1',
    'wait until election',
    'wait 100ms',
  ]);
  expect(await act({ type: 'start', node: 1 })).toContain('wait until isrExpand');
  expect(await act({ type: 'crash', node: 3 })).toContain('wait until isrShrink');
  expect(await act({ type: 'disconnect', node: 3, peer: 1 })).toContain('wait 1s');
  expect(editor.saved.mistakes).toEqual([]);
  expect(lessonStepsOf(await editor.lesson())).toHaveLength(2);
});

test('an action within a wait happens at that moment, and the wait still ends at its event', async () => {
  const tab = browser()();
  const editor = await editorOf(tab, FAILOVER.replace('crash 1', 'disconnect 1'));
  const line = editor.lineOf('wait until election');
  const frame = editor.frameAt(line - 1);
  const original = editor.text;
  for (const cursor of [line - 1, line]) {
    for (const [waitedMs, wait] of [
      [0, ''],
      [2_500, 'wait 2.5s\n'],
    ] as const) {
      for (const [acks, written] of [
        ['1', 'produce b acks=1\nwait until acknowledgement'],
        ['all', 'produce b'],
      ] as const) {
        await editor.type(original);
        const command: Command = { type: 'produce', values: ['b'], acks };
        await editor.add(cursor, {
          command,
          at: editor.frameAt(cursor),
          playhead: { frame, waitedMs },
        });
        expect(editor.saved.mistakes).toEqual([]);
        expect(editor.text).toContain(`disconnect 1\n${wait}${written}\nwait until election`);
      }
    }
  }
});

test('a command in a caption is an error at its line', async () => {
  const editor = await editorOf(browser()(), FAILOVER);
  await editor.type(FAILOVER.replace('Saved.', 'Saved.\nwait until election'));
  expect(editor.saved.mistakes).toMatchObject([
    { line: editor.lineOf('Saved.') + 1, isError: true },
  ]);
});

test.each([
  ['an include', '```include\ninner\n```'],
  ['a replay', '```replay\nacks: 1\n```'],
])('an included step that is %s is an error, instead of being dropped', async (_, block) => {
  const carried = `\`\`\`\`lesson inner\n${FAILOVER}\n## Nested\n\n${block}\n\`\`\`\``;
  const editor = await editorOf(browser()(), FAILOVER);
  await editor.type(`## All\n\n\`\`\`include\ninner\n\`\`\`\n\n${carried}`);
  expect(editor.saved.mistakes).toMatchObject([{ line: 3, isError: true }]);
  await editor.type(editor.text.replace('inner\n', 'inner\nto: a-write\n'));
  expect(editor.saved.mistakes).toEqual([]);
});

test('a caption among the commands is told where it belongs', async () => {
  const editor = await editorOf(browser()(), FAILOVER);
  await editor.type(FAILOVER.replace('crash 1', 'crash 1\nThe leader is gone.'));
  expect(editor.saved.mistakes[0]?.sentence).toContain('Move these words below');
});

test('every step of another scenario that has a picture can be included', async () => {
  const tab = browser()();
  const editor = await editorOf(tab, FAILOVER);
  for (const { id: scenario } of BUILT_IN) {
    const { pictures } = await tab.ask({ type: 'stepPictures', scenarioId: scenario });
    const [from, to] = [defined(pictures[0]).label, defined(pictures.at(-1)).label];
    await editor.type(FAILOVER);
    await editor.add(Infinity, { name: 'Borrowed', include: { scenario, from, to } });
    expect(editor.saved.mistakes).toEqual([]);
    expect((await editor.lesson()).steps.at(-1)?.beat?.include).toEqual({ scenario, from, to });
  }
});

test('an action with the cursor in the title fills the empty first step', async () => {
  const editor = await editorOf(browser()());
  await editor.act(2, { type: 'crash', node: 3 });
  expect(lessonStepsOf(await editor.lesson()).map(({ step }) => step.label)).toEqual([
    'start',
    'the-first-step',
  ]);
});

test.each(['question', 'replay', 'tryIt', 'challenge'] as const)(
  'every offer of a %s can be added without a mistake',
  async (kind) => {
    const editor = await editorOf(browser()(), FAILOVER);
    const line = editor.lineOf('wait until election');
    const { offers } = await editor.offers(kind, line);
    expect(offers.length).toBeGreaterThan(0);
    const before = await editor.lesson();
    for (const offer of offers) {
      await editor.type(FAILOVER);
      await editor.add(line, offer);
      expect(editor.saved.mistakes, offer.name).toEqual([]);
      expect(await editor.lesson()).not.toEqual(before);
    }
  },
);

test('the first question on offer is one whose answer the step changes', async () => {
  const editor = await editorOf(browser()(), FAILOVER);
  const first = async (part: string) =>
    (await editor.offers('question', editor.lineOf(part))).offers[0]?.name;
  expect([await first('Saved'), await first('crash 1')]).toEqual([
    'The high watermark',
    'The leader',
  ]);
  expect((await editor.offers('question', 1)).reason).toContain('a step that has commands');
});

test.each(['example', 'talk', 'github', 'marp', 'slidev'])(
  'wherever the cursor is in %s.md, an addition keeps the other steps as they are',
  async (name) => {
    const editor = await editorOf(browser()(), sample(name));
    const original = editor.text;
    const stepsOf = async () =>
      lessonStepsOf(await editor.lesson()).map(({ step }) => [step.name, step.text, step.blocks]);
    const before = await stepsOf();
    const additions: readonly Added[] = [
      { into: 'next', text: '## New {.slide}\n\n- A point' },
      { into: 'step', text: '<!-- A note -->' },
      { command: { type: 'advanceClock', ms: 7 }, at: 0 },
    ];
    const anyLine = fc.integer({ min: 1, max: original.split('\n').length });
    await fc.assert(
      fc.property(anyLine, fc.constantFrom(...additions), async (line, added) => {
        await editor.type(original);
        await editor.add(line, added);
        expect(editor.saved.mistakes.filter(({ isError }) => isError)).toEqual([]);
        const after = await stepsOf();
        expect(
          after.filter(([own]) => !/^(New|Advance|Wait)/.test(typeof own === 'string' ? own : '')),
        ).toEqual(before);
        expect(JSON.stringify(await editor.lesson())).toMatch(/A point|A note|"ms":7\b/);
      }),
      { numRuns: caseCount(10) },
    );
  },
);

test.each([{ acks: 'all' }, { minInsyncReplicas: '3' }, { generation: '3.9' }])(
  'a comparison with %j becomes a replay with the same verdict',
  async (changes) => {
    const tab = browser()();
    const source = { kind: 'changes', run: 'acks-0', changes } as const;
    const { id } = await tab.ask({ type: 'lessonFromComparison', ...source });
    const { text, mistakes } = await tab.ask({ type: 'loadLesson', id });
    expect([text.includes('```replay'), mistakes]).toEqual([true, []]);
    const { run } = await tab.ask({ type: 'openScenario', scenarioId: id, at: 0 });
    const replay = { kind: 'replay', run: id, step: defined(run.steps.at(-1)).label } as const;
    const verdictOf = async (of: typeof source | typeof replay) =>
      (await tab.ask({ type: 'openComparison', source: of })).comparison.verdict;
    expect(await verdictOf(replay)).toEqual(await verdictOf(source));
  },
);
