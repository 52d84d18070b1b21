import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarios } from '#content/catalogue';
import { writeLesson } from '#documents/files/lesson-format';
import { readMarkdown } from '#documents/files/markdown/read';
import {
  HIDDEN_ELEMENTS,
  HIDDEN_SLIDES,
  SPEAKER_NOTES,
} from '#documents/files/markdown/testing/private-places';
import { readShareCode } from '#documents/files/share-code';
import { readSubject, withSubject } from '#documents/files/single-file';
import { asUserLesson } from '#documents/lessons/user-lesson';
import { defined } from '#sim/core/testing/defined';
import { caseCount } from '#testing/random-cases';
import { MemoryKeyValue } from '#worker/storage/memory-key-value';
import { CuedDocument } from '../cues/document.svelte';
import { subjectOfRun } from '../single-file/subjects';
import { deckOf } from '../video/slides/deck';
import { scriptOf } from '../video/testing/documents';
import { whyUnsendable } from './outgoing';

// SECRET may reach nobody, and NOTE only whoever is given the notes. OLD is in a version that the author has changed since.

const SVG = `data:image/svg+xml;base64,${btoa('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><g display="none"><text>SECRET</text></g><rect id="SECRET" width="9" height="9"/></svg>')}`;
const PICTURE = `![A square](SECRET/a.svg)\n\n[SECRET/a.svg]: ${SVG}\n[SECRET-unused]: ${SVG}`;
const [OWN, OTHER] = ['my-0000000a', 'my-0000000b'];

const INCLUDED = `---\ntitle: SECRET\nsummary: SECRET\n---
## Written {#written}\n\`\`\`run\nproduce x <!-- SECRET -->\nwait 1s\n\`\`\`\nIt was saved OLD.\n\n${PICTURE}\n
## SECRET\n\`\`\`run\nproduce SECRET\n\`\`\`\nSECRET\n\n> Takeaway: SECRET`;

const comment = fc.constantFrom('', ' <!-- NOTE -->');
const hidden = fc.constantFrom('', ...HIDDEN_ELEMENTS);
const ending = fc.constantFrom(
  '',
  ...SPEAKER_NOTES.map((each) => each.replaceAll('SECRET', 'NOTE')),
);
const step = fc.oneof(
  fc
    .tuple(comment, comment, comment, hidden, ending)
    .map(
      ([one, two, three, element, note]) =>
        `---\n\n## A write${one}\n\n\`\`\`run\nproduce a${two}\nwait 1s\n\`\`\`\n\n\`\`\`predict leader\nWho leads?${three}\n- 1\n- 2: It follows.${one}\n\`\`\`\n\nSaved OLD.${two}\n\n${element}\n\n${note}`,
    ),
  fc
    .tuple(comment, hidden, ending)
    .map(
      ([one, element, note]) =>
        `---\n\n## A slide\n\n- A point OLD${one}\n\n${PICTURE}\n\n${element}\n\n${note}`,
    ),
  fc.constantFrom(...HIDDEN_SLIDES),
);
const INCLUDE = `---\n\n## Before\n\n\`\`\`include\n${OTHER}\nto: written\n\`\`\``;
const documents = fc
  .tuple(comment, fc.array(step, { minLength: 1, maxLength: 4 }), fc.nat(4))
  .map(([one, steps, at]) =>
    [
      `---\ntitle: Talk${one}\ntheme: default\n---\n\n# Talk OLD\n\n<!-- NOTE -->`,
      ...steps.toSpliced(at, 0, INCLUDE),
    ].join('\n\n'),
  );

const edited = (text: string) => text.replaceAll(' OLD', '');

function profile(stored: Readonly<Record<string, string>> = {}) {
  const store = new MemoryKeyValue();
  for (const [id, text] of Object.entries(stored)) store.values.set(`lesson/${id}`, text);
  const { simulator } = realSimulator(undefined, {
    scenarios,
    openStore: () => Promise.resolve(store),
  });
  return { simulator, session: new Session(simulator) };
}

type Profile = ReturnType<typeof profile>;

/** A document of 0.7.0, whose reader could take what is private for a caption. */
function storedBy07(id: string, source: string): string {
  const { lesson } = readMarkdown({ text: source, name: null });
  const leaking = { ...lesson, start: { ...lesson.start, name: 'SECRET NOTE' } };
  const lessonText = writeLesson(asUserLesson(leaking, id));
  return JSON.stringify({ format: 'isrscope-document/1', source, lessonText });
}

async function type({ session }: Profile, id: string, text: string): Promise<void> {
  const loaded = await session.request({ type: 'loadLesson', id }).catch(() => null);
  await session.request({ type: 'saveLesson', id, text, checksum: loaded?.checksum ?? '' });
}

async function authorOf(text: string, isOf07: boolean): Promise<Profile> {
  if (isOf07)
    return profile({
      [OWN]: storedBy07(OWN, edited(text)),
      [OTHER]: storedBy07(OTHER, edited(INCLUDED)),
    });
  const author = profile();
  for (const change of [String, edited]) {
    await type(author, OTHER, change(INCLUDED));
    await type(author, OWN, change(text));
  }
  return author;
}

/** The markers in a value, also inside its pictures. */
function markersIn(value: unknown): readonly string[] {
  const text = JSON.stringify(value).replace(/;base64,([\w+/=]+)/g, (_, data: string) =>
    atob(data),
  );
  return [...new Set(text.match(/SECRET|NOTE|OLD/gi))].filter(
    (each) => !/^(note|old)$/i.test(each) || each === each.toUpperCase(),
  );
}

/** What an audience gets from each press of Next. */
function shownBy({ cues, problems }: CuedDocument) {
  expect(problems).toEqual([]);
  const forSpeaker = ['run', 'notes', 'key', 'sentence'];
  return JSON.parse(
    JSON.stringify(cues, (name, value: unknown) => (forSpeaker.includes(name) ? undefined : value)),
  ) as unknown;
}

async function shownInEmptyProfile(text: string) {
  const { simulator, session } = profile();
  const { id } = await session.request({ type: 'addLesson', text, name: 'talk', keep: false });
  return shownBy(await CuedDocument.open(simulator, { scenarioId: id }));
}

async function linkOf({ session }: Profile, withNotes: boolean, frame: number | null) {
  const { id } = await session.request({ type: 'portableId', id: OWN, frame, withNotes });
  return (await readShareCode(defined(id))).text;
}

async function htmlOf({ session }: Profile, document: CuedDocument, withNotes: boolean) {
  const empty = '<script type="text/plain" id="isrscope-subject"></script>';
  const subject = await subjectOfRun(session, defined(document.run));
  const html = await withSubject(empty, subject, { withNotes });
  const carried = await readSubject(html.split(/>|<\//)[1] ?? '');
  return carried !== null && 'text' in carried ? carried.text : '';
}

test('no output has anything private but the notes that were asked for, and each plays the same elsewhere', async () => {
  await fc.assert(
    fc.property(documents, fc.boolean(), async (text, isOf07) => {
      const author = await authorOf(text, isOf07);
      expect(await whyUnsendable(author.session, () => ({ scenarioId: OWN }))).toBeNull();
      const document = await CuedDocument.open(author.simulator, { scenarioId: OWN });
      const shown = shownBy(document);
      expect(markersIn(shown)).toEqual([]);

      const carriers = [
        [await linkOf(author, false, 0), []],
        // An embed has a link without a frame.
        [await linkOf(author, false, null), []],
        [await htmlOf(author, document, false), []],
        [await linkOf(author, true, 0), ['NOTE']],
        [await htmlOf(author, document, true), ['NOTE']],
      ] as const;
      for (const [carried, allowed] of carriers) {
        expect(markersIn(carried)).toEqual(allowed);
        expect(await shownInEmptyProfile(carried)).toEqual(shown);
      }
      for (const download of ['exportMarkdown', 'exportLesson'] as const) {
        const file = await author.session.request({ type: download, id: OWN });
        expect(markersIn(file.text)).not.toContain('OLD');
        expect(await shownInEmptyProfile(file.text)).toEqual(shown);
      }

      // A PDF has the pages of the deck, and PowerPoint has its notes too.
      const deck = await deckOf(document, null);
      const { presses } = deck;
      expect(markersIn(presses.map(({ notes }) => notes))).toEqual(['NOTE']);
      for (const press of presses)
        expect(markersIn([press.shown, await deck.shotsOf(press)])).toEqual([]);
      expect(markersIn(await scriptOf(document))).toEqual([]);
    }),
    { numRuns: caseCount(4) },
  );
});

const ERRORS = [
  'crahs 1',
  'start 9',
  'wait until election',
  'expect leader=3',
  'produce b acks=>1',
];

test.each(ERRORS.flatMap((line) => [OWN, OTHER].map((id) => ({ line, id }))))(
  'nothing leaves while $id has the line “$line”, and the download has the text as it is',
  async ({ line, id }) => {
    const text = `## A write\n\n\`\`\`run\nproduce a\nwait 1s\n\`\`\`\n\nSaved OLD.\n\n${INCLUDE}`;
    const author = profile();
    await type(author, OTHER, id === OTHER ? INCLUDED : edited(INCLUDED));
    await type(author, OWN, id === OWN ? text : edited(text));
    const wrong = edited(id === OWN ? text : INCLUDED).replace('wait 1s', `wait 1s\n${line}`);
    await type(author, id, wrong);

    const { session } = author;
    const mistake = { lessonId: id, line: wrong.split('\n').indexOf(line) + 1 };
    const comparison = { kind: 'changes', run: OWN, changes: { acks: '1' } } as const;
    for (const subject of [{ scenarioId: OWN }, { comparison }])
      expect(await whyUnsendable(session, () => subject)).toMatchObject({ mistake });
    for (const request of [
      { type: 'portableId', id: OWN, frame: 0 },
      { type: 'outgoingFile', id: OWN, withNotes: false },
    ] as const)
      await expect(session.request(request)).rejects.toMatchObject({ failure: { mistake } });
    const file = await session.request({ type: 'exportMarkdown', id: OWN });
    expect(markersIn(file.text)).not.toContain('OLD');
    expect(file.text).toContain(line.split(' ')[0]);
  },
);

test('a talk that could be sent is checked again once its included lesson is deleted', async () => {
  const author = await authorOf(INCLUDE.replace('---', ''), false);
  const check = () => whyUnsendable(author.session, () => ({ scenarioId: OWN }));
  expect(await check()).toBeNull();
  await author.session.request({ type: 'deleteLesson', id: OTHER });
  expect(await check()).toMatchObject({ mistake: { lessonId: OWN, line: 5 } });
});
