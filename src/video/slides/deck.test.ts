import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { readyMadeTalks } from '#present/playlists/ready-made';
import { DECK_SLIDES_MAX } from '#core/limits';
import { defined } from '#core/testing/defined';
import { firstSentence } from '#i18n/words';
import { lessonStepsOf } from '#lessons/check';
import type { PlaylistItem } from '#lessons/playlist';
import { sampled } from '#testing/sweep';
import { newSandbox } from '#app/features/sandbox/new-sandbox';
import type { Simulator } from '#app/run/simulator';
import { talk, useTalkClock } from '#present/testing/talk';
import { slidesLosingLinks } from '#files/slide-link';
import { stillsOf } from '../layout/frames';
import { Deck, SLIDE, type DeckSubject } from './deck';
import type { Press } from './presses';
import { tryItOf } from '#worker/protocol/run-kind';

useTalkClock();

const TALKS = await readyMadeTalks();
const PAUSE = { slide: 'section', heading: 'Pause', text: '', note: '' } as const;
const LESSON = 'follower-leaves-the-isr';

const talkOf = (items: readonly PlaylistItem[]) => ({ playlist: { title: '', items } });
const step = (label: string, scenarioId = LESSON, note = '') => ({
  modelId: 'kafka',
  scenarioId,
  beat: label,
  note,
});

function planned<Result>(
  simulator: Simulator,
  subject: DeckSubject,
  use: (deck: Deck) => Result | Promise<Result>,
  siteUrl: string | null = null,
) {
  const { signal } = new AbortController();
  return Deck.use(simulator, subject, { siteUrl, signal }, async (deck) => await use(deck));
}

function textOf({ shown: { words } }: Press): string {
  if (words.kind === 'card') return words.slide.heading;
  return words.kind === 'press' ? firstSentence(words.text) : words.kind;
}

/** Clicks through a real presentation, and compares what the audience sees at each rest with the deck. */
async function expectSamePresses(items: readonly PlaylistItem[] | string): Promise<void> {
  const { simulator, session, presentation, navigation, press } = await talk(items);
  const subject = typeof items === 'string' ? { run: defined(session.run) } : talkOf(items);
  const slides = await planned(simulator, subject, (deck) =>
    Promise.all(
      deck.presses.map(async (each) => {
        const stills = stillsOf(await deck.shotsOf(each), 30);
        return { ...each, positions: stills.map(({ shown }) => shown.position) };
      }),
    ),
  );
  // A lesson's deck opens on a title.
  for (const [at, slide] of slides.slice(typeof items === 'string' ? 1 : 0).entries()) {
    const before = { runId: session.run?.runId, position: session.position };
    if (at > 0) await press();
    const { run, position } = session;
    const caption = navigation.isGuessing ? (tryItOf(run)?.question ?? '') : presentation.sentence;
    const shown = navigation.question === null ? firstSentence(caption) : 'question';
    expect(textOf(slide), `press ${at}`).toBe(presentation.slide?.heading ?? shown);
    if (presentation.slide !== null) continue;
    expect([slide.run?.runId, slide.shown.position]).toEqual([run?.runId, position]);
    expect(slide.charted?.hidesResult ?? false).toBe(navigation.isGuessing);
    if (slides[at - 2]?.charted === undefined)
      expect(slide.notes).toContain(navigation.note.replaceAll(/ ?▸▸.*/g, ''));
    if (slide.positions.length === 0) continue;
    expect(slide.positions.at(-1)).toBe(position);
    expect(slide.positions).toEqual(slide.positions.toSorted((one, other) => one - other));
    if (at > 0 && slides[at - 1]?.run && before.runId === run?.runId && navigation.choice === null)
      if (before.position < position) expect(slide.from).toBe(before.position);
  }
  const last = JSON.stringify([navigation.at, session.run?.runId, session.position]);
  await press();
  expect(JSON.stringify([navigation.at, session.run?.runId, session.position])).toBe(last);
}

test.each([
  ...new Set([...TALKS.filter(({ id }) => /15|invent/.test(id)), ...sampled(TALKS, 6, 1)]),
])('the deck of $id has a slide for each press of its presentation', async ({ playlist }) => {
  await expectSamePresses(playlist.items);
});

test('so has the deck of a lesson, with its takeaway and its Try it', async () => {
  await expectSamePresses(LESSON);
});

test('so has a talk with any steps of two lessons, in any order and between slides', async () => {
  const lessons = scenarios.filter(({ chapter }) => chapter === 'The course');
  const talks = fc.subarray(lessons, { minLength: 1, maxLength: 2 }).chain((chosen) => {
    const steps = chosen.flatMap((lesson) =>
      lessonStepsOf(lesson).map(({ step: { label } }) => step(label, lesson.id, `On ${label}.`)),
    );
    return fc.array(fc.constantFrom<PlaylistItem>(PAUSE, ...steps), { minLength: 2, maxLength: 6 });
  });
  await fc.assert(
    fc.property(talks, (items) => expectSamePresses([PAUSE, ...items, PAUSE])),
    { numRuns: 6, endOnFailure: true },
  );
});

test('no slide gives away a result that a later one asks for', async () => {
  const { simulator } = await talk(LESSON);
  const presses = await planned(simulator, talkOf([step('try')]), (deck) => deck.presses);
  const guesses = presses.flatMap(({ charted }) => (charted?.hidesResult ? charted : []));
  expect(guesses.length).toBeGreaterThan(1);
  expect(new Set(presses.map(({ charted }) => charted?.highest)).size).toBe(1);
  for (const { chart, tryIt } of guesses) {
    const points = chart.series.find(({ option }) => option === tryIt.option)?.points;
    expect(points?.[tryIt.slider.values.indexOf(tryIt.value)]).toBeNull();
  }
  expect(presses.at(-1)?.charted?.chart.series.flatMap(({ points }) => points)).not.toContain(null);
});

test('a user’s run has a caption on every slide, and the page keeps its run', async () => {
  const { simulator, session } = await talk(LESSON);
  const { modelId, config, title } = newSandbox();
  await session.create(modelId, config, { scenarioId: null, title });
  await session.perform({ type: 'crash', node: 1 });
  await session.seek(session.lastFrame);
  await session.perform({ type: 'advanceClock', ms: 12_000 });
  const run = defined(session.run);
  const texts = await planned(simulator, { run }, async (deck) => {
    const last = await deck.contentLoader(defined(deck.presses.at(-1)), SLIDE)();
    expect(last.moment?.frame.view.partition.leader).toBe(2);
    return deck.presses.map(textOf);
  });
  expect(texts[0]).toBe(title);
  expect(texts.join()).toMatch(/Broker 1 crashes.*broker 2/i);
  expect(texts).not.toContain('');
  expect(await session.frameAt(run.frames - 1)).not.toBeNull();
});

test('a deck shows the whole cluster, whichever partition the page has open', async () => {
  const { simulator, session } = await talk('one-crash-many-partitions');
  await session.openPartition('orders-1');
  expect(session.moment?.frame.cluster).toBeUndefined();
  const { moment } = await planned(simulator, { run: defined(session.run) }, (deck) =>
    deck.contentLoader(defined(deck.presses[2]), SLIDE)(),
  );
  expect(moment?.frame.cluster).toBeDefined();
});

test('a link to the site is kept only if the site has a public URL', async () => {
  const { simulator } = await talk(LESSON);
  const subject = talkOf([
    { ...PAUSE, heading: 'Route', link: '#/drills' },
    { ...PAUSE, heading: 'URL', link: 'https://kafka.apache.org/' },
  ]);
  const links = ({ presses }: Deck) =>
    presses.map(({ shown: { words } }) => words.kind === 'card' && words.slide.link);
  expect(await planned(simulator, subject, links)).toEqual([
    undefined,
    'https://kafka.apache.org/',
  ]);
  expect(slidesLosingLinks(subject.playlist.items, null)).toEqual(['Route']);
  const site = 'https://school.example/kafka/';
  expect((await planned(simulator, subject, links, site))[0]).toBe(`${site}#/drills`);
  expect(slidesLosingLinks(subject.playlist.items, site)).toEqual([]);
});

test('a deck with too many slides is rejected with advice', async () => {
  const { simulator } = await talk(LESSON);
  const items = Array.from({ length: DECK_SLIDES_MAX + 1 }, () => PAUSE);
  await expect(planned(simulator, talkOf(items), () => null)).rejects.toThrow('split the talk');
});

test('the notes of a ready-made talk name no key in a deck', async () => {
  const { simulator } = await talk([PAUSE, step('start')]);
  const notes = TALKS.flatMap(({ playlist }) => playlist.items.map(({ note }) => note));
  const keys = /[Pp]ress ([0-9A-Z]\b|the winner)|\bW plays/;
  const aboutKeys = [...new Set(notes)].filter((note) => keys.test(note));
  expect(aboutKeys).not.toEqual([]);
  const slides = talkOf(aboutKeys.map((note) => ({ ...PAUSE, note })));
  for (const press of await planned(simulator, slides, ({ presses }) => presses)) {
    expect(press.notes).not.toMatch(keys);
    expect(press.notes).toMatch(/^[^▸]+\.$/);
  }
});
