import { expect, test } from 'vitest';
import { newSandbox } from '#app/sandbox/new-sandbox';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarios } from '#content/catalogue';
import { DECK_SLIDES_MAX } from '#base/limits';
import { defined } from '#sim/core/testing/defined';
import { CuedDocument } from '#app/show/cues/document.svelte.ts';
import { warningsOf } from '../exported-cues';
import { stillsOf } from '../layout/frames';
import { INCIDENT, opened } from '../testing/documents';
import { deckOf, SLIDE, type Press } from './deck';

const LESSON = 'follower-leaves-the-isr';

const textOf = ({ shown: { words } }: Press): string => ('text' in words ? words.text : words.kind);

/** A lesson's file with these steps, none of which has commands. */
function documentOf([start, ...later]: readonly object[]) {
  const command = { type: 'advanceClock', ms: 0 };
  const steps = later.map((step, at) => ({
    command,
    beat: { label: `s${at}`, text: '', ...step },
  }));
  const lesson = {
    title: 'A talk',
    modelId: 'kafka',
    start: { label: 'start', text: '', ...start },
    steps,
  };
  return opened({ text: JSON.stringify(lesson) });
}

const slide = (name: string, ...blocks: object[]) => ({ name, slide: 'section', blocks });

test('a deck has a title slide only if its document does not begin with a slide', async () => {
  const lesson = await opened(LESSON);
  const { presses } = await deckOf(lesson, null);
  expect(presses).toHaveLength(lesson.cues.length + 1);
  expect(textOf(defined(presses[0]))).toContain(lesson.title);
  const talk = await deckOf(await documentOf([slide('One'), slide('Two')]), null);
  expect(talk.presses.map(textOf)).toEqual(['One.', 'Two.']);
});

test('the heading of an author’s step leads its caption', async () => {
  const { presses } = await deckOf(await opened(INCIDENT), null);
  const leads = presses.map(({ shown: { words } }) => ('lead' in words ? words.lead : ''));
  expect(leads).toEqual(expect.arrayContaining(['The leader is cut off', 'It dies']));
});

test('an incident’s deck has its notes, and each movement ends at its slide’s picture', async () => {
  const deck = await deckOf(await opened(INCIDENT), null);
  const pressOf = (text: string) =>
    defined(deck.presses.find((each) => textOf(each).includes(text)));
  expect(pressOf('nobody else has').notes).toBe('This is the moment that matters. Let it sink in.');
  expect((await deck.contentOf(pressOf('The shop never').shown, SLIDE)).compared).toBeDefined();
  for (const text of ['takes over', 'The shop never', 'truncates']) {
    const stills = stillsOf(await deck.shotsOf(pressOf(text)), 30);
    const positions = stills.map(({ shown }) => shown.position);
    expect(positions.length).toBeGreaterThan(1);
    expect(positions.at(-1)).toBe(pressOf(text).shown.position);
    expect(positions).toEqual(positions.toSorted((one, other) => one - other));
  }
});

test('no slide gives away a result that a later one asks for', async () => {
  const include = { scenario: LESSON, from: 'try', to: 'try' };
  const deck = await deckOf(await documentOf([slide('Guess'), { include }]), null);
  const charts = [];
  for (const { shown } of deck.presses.slice(1))
    charts.push(defined((await deck.contentOf(shown, SLIDE)).charted));
  const guesses = charts.filter(({ hidesResult }) => hidesResult);
  expect(guesses.length).toBeGreaterThan(1);
  expect(new Set(charts.map(({ highest }) => highest)).size).toBe(1);
  for (const { chart, tryIt } of guesses) {
    const points = chart.series.find(({ option }) => option === tryIt.option)?.points;
    expect(points?.[tryIt.slider.values.indexOf(tryIt.value)]).toBeNull();
  }
  expect(charts.at(-1)?.chart.series.flatMap(({ points }) => points)).not.toContain(null);
});

test('a user’s run has a caption on every slide, and the page keeps its run', async () => {
  const { simulator } = realSimulator();
  const session = new Session(simulator);
  const commands = [
    { type: 'crash', node: 1 },
    { type: 'advanceClock', ms: 12_000 },
  ];
  const text = JSON.stringify({ config: newSandbox().config, commands });
  await session.start({ type: 'importRun', text });
  const { runId, frames } = defined(session.run);
  const document = await CuedDocument.open(simulator, { runId });
  const deck = await deckOf(document, null);
  const last = await deck.contentOf(defined(deck.presses.at(-1)).shown, SLIDE);
  expect(last.moment?.frame).toMatchObject({
    index: frames - 1,
    view: { partition: { leader: 2 } },
  });
  expect(deck.presses.map(textOf).join()).toMatch(/Broker 1 crashes.*broker 2/i);
  expect(deck.presses.map(textOf)).not.toContain('');
  await document.close();
  expect(await session.frameAt(frames - 1)).not.toBeNull();
});

test('a deck shows the whole cluster, whichever partition the page has open', async () => {
  const { simulator } = realSimulator(undefined, { scenarios });
  const session = new Session(simulator);
  await session.start({ type: 'openScenario', scenarioId: 'one-crash-many-partitions', at: 0 });
  await session.openPartition('orders-1');
  expect(session.moment?.frame.cluster).toBeUndefined();
  const { runId } = defined(session.run);
  const deck = await deckOf(await CuedDocument.open(simulator, { runId }), null);
  const { moment } = await deck.contentOf(defined(deck.presses[2]).shown, SLIDE);
  expect(moment?.frame.cluster).toBeDefined();
});

test('a link is kept only if others can open it, and a warning names whatever is left out', async () => {
  const document = await documentOf([
    slide('Route', { of: 'link', href: '#/drills' }),
    slide('URL', { of: 'link', href: 'https://kafka.apache.org/' }),
    slide('Local', { of: 'link', href: 'http://localhost/' }),
    { include: { scenario: LESSON, from: 'gone' } },
  ]);
  const links = async (siteUrl: string | null) =>
    (await deckOf(document, siteUrl)).presses.flatMap(({ shown: { words } }) =>
      words.kind === 'card' ? words.slide.blocks.map((block) => 'href' in block && block.href) : [],
    );
  const site = 'https://school.example/kafka/';
  expect(await links(null)).toEqual(['https://kafka.apache.org/']);
  expect(await links(site)).toEqual([`${site}#/drills`, 'https://kafka.apache.org/']);
  const missing = expect.stringContaining('gone') as string;
  expect(warningsOf(document, null, String)).toEqual([missing, '“Route”, “Local”']);
  expect(warningsOf(document, site, String)).toEqual([missing, '“Local”']);
});

test('a deck with too many slides is rejected with advice', async () => {
  const steps = Array.from({ length: DECK_SLIDES_MAX / 4 }, () => ({
    include: { scenario: LESSON },
  }));
  await expect(deckOf(await documentOf(steps), null)).rejects.toThrow('split the talk');
});

// talks.test.ts checks that every ready-made talk marks what it says about keys.
test('the notes of a talk name no key in a deck', async () => {
  const { presses } = await deckOf(await opened('talk-5'), null);
  expect(presses.filter(({ notes }) => notes !== '').length).toBeGreaterThan(5);
  for (const { notes } of presses)
    expect(notes).not.toMatch(/▸|[Pp]ress ([0-9A-Z]\b|the winner)|\bW plays/);
});
