/** Gives talks with motion, and checks what the audience has seen by each stop. */
import { setImmediate as nextTask } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ARTBOARDS } from '#drawing/measures';
import { pictureOf } from '#drawing/parts';
import { scenarios } from '#content/catalogue';
import { caseCount } from '#testing/random-cases';
import { readyMadeTalks } from './playlists/ready-made';
import { defined } from '#sim/core/testing/defined';
import { firstSentence } from '#base/i18n/words';
import { lessonStepsOf } from '#documents/lessons/check';
import { isSlide, isStep, type PlaylistItem } from '#documents/lessons/playlist';
import { presentedArtboard, PROJECTOR_STAGE } from './layout/audience-view';
import { talk, useTalkClock } from './testing/talk';

const TALKS = await readyMadeTalks();
const SLIDE = { slide: 'section', heading: 'Pause', text: '', note: '' } as const;
const LESSON = 'follower-rejoins-the-isr';

const itemsOf = (id: string) => defined(TALKS.find((each) => each.id === id)).playlist.items;
const INVENT = itemsOf('talk-invent');
/** The first decision of a long talk, up to its summary. Opening a talk plays every run that it includes. */
const FIRST_DECISION = INVENT.slice(
  0,
  INVENT.findIndex((item) => isSlide(item) && item.slide === 'summary') + 1,
);

useTalkClock();

function step(label: string, scenarioId = LESSON): PlaylistItem {
  return { modelId: 'kafka', scenarioId, beat: label, note: '' };
}

/** `items` begin and end with a slide. */
async function expectRules(items: readonly PlaylistItem[]): Promise<void> {
  const { session, presentation, navigation, discovery, press } = await talk(items);
  /** Where the audience last saw each run. */
  const left = new Map<string, number>();
  const visited = new Set([0]);
  while (navigation.at < items.length - 1) {
    const wasGuessing = navigation.isGuessing;
    presentation.act({ do: 'zoom' });
    if (presentation.slide !== null) expect(presentation.zoom).toBeNull();
    const pictures = await press();
    expect(presentation.zoom).toBeNull();
    const isNewItem = !visited.has(navigation.at);
    visited.add(navigation.at);
    const { run, moment, position } = session;
    if (presentation.slide !== null || run === null || moment === null) continue;
    const where = `${run.runId} at ${position}`;
    const hasChart = run.kind === 'tryIt';
    const { frame: shown } = moment;
    const { places } = pictureOf(
      { frame: shown, flights: [], isStop: true },
      ARTBOARDS[presentedArtboard(PROJECTOR_STAGE, { isSmall: false, hasChart })],
    );
    expect(places.cardOf('producer') === undefined, where).toBe(
      shown.staging.unusedCards.includes('producer'),
    );
    if (run.kind === 'tryIt') {
      expect(navigation.isGuessing, where).toBe(!wasGuessing);
      expect(presentation.sentence.includes(run.tryIt.result.headline), where).toBe(wasGuessing);
      if (wasGuessing) expect(pictures[0]?.position, where).toBeLessThan(position);
      else expect([position, discovery.isWhole], where).toEqual([0, false]);
      continue;
    }
    const first = navigation.cue?.choice === null ? 0 : run.steps[1]?.frame;
    const from = left.get(run.runId) ?? first ?? NaN;
    left.set(run.runId, position);
    // Frames without a movement take no time.
    const skipped = { from: from + 1, to: Math.floor(pictures[0]?.position ?? NaN) + 1 };
    expect(skipped.to, where).toBeGreaterThanOrEqual(skipped.from);
    const { durations } = await session.request({ type: 'durations', ...skipped });
    expect(durations.filter(Boolean), where).toEqual([]);
    for (const { frame, text } of run.steps.filter(
      (each) => from < each.frame && each.frame <= position,
    )) {
      const pace = frame < position ? 'fast-forward' : 'normal';
      expect(pictures, where).toContainEqual(
        expect.objectContaining({ position: frame, pace, headline: firstSentence(text ?? '') }),
      );
    }
    if (navigation.question !== null) expect(navigation.told, where).toBe(position);
    else if (run.questions.some(({ answeredAt }) => answeredAt === position))
      expect(isNewItem, where).toBe(false);
  }
  expect(visited.size).toBe(items.length);
}

test.each(['talk-5', 'talk-minikafka'])(
  '%s never cuts, keeps its answers and draws its cards',
  async (id) => {
    await expectRules(itemsOf(id));
  },
);

test('so does any section of a ready-made talk', async () => {
  const sections = TALKS.flatMap(({ playlist: { items } }) => {
    const starts = items.flatMap((item, at) =>
      at === 0 || (isSlide(item) && item.slide === 'section') ? at : [],
    );
    return starts.map((start, at) => items.slice(start, starts[at + 1]));
  }).filter((items) => items.some(isStep));
  await fc.assert(
    fc.property(fc.noBias(fc.constantFrom(...sections)), (items) => expectRules([...items, SLIDE])),
    { numRuns: caseCount(3), endOnFailure: true },
  );
});

test('so does a talk with any steps of two lessons, in any order and between slides', async () => {
  const lessons = scenarios.filter(
    ({ chapter, modelId }) => chapter === 'The course' || modelId === 'minikafka',
  );
  const talks = fc.subarray(lessons, { minLength: 1, maxLength: 2 }).chain((chosen) => {
    const steps = chosen.flatMap((lesson) =>
      lessonStepsOf(lesson).map(({ step: { label } }) => step(label, lesson.id)),
    );
    return fc.array(fc.constantFrom(SLIDE, SLIDE, ...steps), { minLength: 3, maxLength: 8 });
  });
  await fc.assert(
    fc.property(talks, (items) => expectRules([SLIDE, ...items, SLIDE])),
    { numRuns: caseCount(5), endOnFailure: true },
  );
});

test('going back from a guess returns to the result before it', async () => {
  const { presentation, navigation, press } = await talk([SLIDE, step('try')], 1);
  await press();
  const { sentence } = presentation;
  await press();
  expect(navigation.isGuessing).toBe(true);
  await press(-1);
  expect([navigation.at, presentation.sentence]).toEqual([1, sentence]);
});

test('a press during a movement hurries through its rest', async () => {
  const { presentation, session, press } = await talk([
    step('fenced'),
    step('missed'),
    step('caught up'),
  ]);
  await press();
  const { position } = session;
  presentation.go(1);
  const [first] = await press();
  expect(first?.pace).toBe('fast-forward');
  expect(first?.position).toBeLessThan(position + 2);
  expect(presentation.sentence).toMatch(/^Broker 3 restarts/);
});

test('a press on the way to a question leads to the question', async () => {
  const { presentation, navigation, press } = await talk([step('start'), step('fenced')]);
  presentation.go(1);
  await press();
  expect(navigation.question?.ask).toContain('What is the ISR');
});

test('the other window follows a movement, scrubbing, resuming and each replay', async () => {
  const items = [step('missed'), step('rejoined'), SLIDE];
  const [one, other] = [await talk(items), await talk(items)];
  const from = one.session.position;
  async function followed() {
    await other.presentation.follow(one.presentation.state() ?? expect.unreachable());
    const pictures = await other.watch();
    await one.watch();
    expect(other.presentation.state()).toEqual(one.presentation.state());
    return [pictures[0]?.position, pictures.at(-1)?.position];
  }
  one.presentation.go(1);
  const played = await followed();
  const to = one.session.position;
  expect(played[0]).toBeLessThan(from + 2);
  one.presentation.act({ do: 'scrub', direction: 1 });
  expect(await followed()).toEqual([to, to]);
  one.presentation.seek((from + to) / 2);
  const [middle = NaN] = await followed();
  expect(from < middle && middle < to).toBe(true);
  one.presentation.go(1);
  expect(await followed()).toEqual([expect.closeTo(middle), to]);
  for (let replays = 0; replays < 2; replays += 1) {
    one.presentation.act({ do: 'replay' });
    expect(await followed()).toEqual([expect.closeTo(from), to]);
  }
  one.presentation.act({ do: 'end', which: 'end' });
  expect(one.navigation.at).toBe(2);
});

test('the timeline moves a talk through its run, and stops at a question that is still to come', async () => {
  const { steps, questions } = defined((await talk([step('missed')])).session.run);
  const { presentation, navigation, session, watch, press } = await talk([
    ...steps.map(({ label }) => step(label)),
    SLIDE,
  ]);
  const question = defined(questions[0]);
  async function dragTo(position: number) {
    presentation.seek(position);
    await watch();
    return session.position;
  }
  expect(await dragTo(Infinity)).toBe(question.askedAt);
  await press();
  expect(navigation.question).toEqual(question);
  expect(await dragTo(Infinity)).toBe(question.askedAt);
  await press();
  expect(session.position).toBe(question.answeredAt);
  const second = defined(steps[1]).frame;
  expect(await dragTo(second - 0.5)).toBe(second - 0.5);
  expect(navigation.at).toBe(1);
  await press();
  expect([session.position, navigation.at]).toEqual([second, 1]);
  expect(await dragTo(question.answeredAt)).toBe(question.answeredAt);
});

test('a choice plays only its consequence, and going back returns to the decision', async () => {
  const items = FIRST_DECISION;
  const decision = items.findIndex(isStep) - 1;
  const { presentation, navigation, press, watch } = await talk(items, decision);
  for (const [broker, outcome] of [
    [2, /is safe/],
    [1, /are gone/],
    [1, /are gone/],
  ] as const) {
    presentation.act({ do: 'broker', broker: 9 });
    expect(navigation.at).toBe(decision);
    presentation.act({ do: 'broker', broker });
    await watch();
    expect(presentation.sentence).toMatch(/^The shop sends/);
    expect(new Set(navigation.stretch.cues.map(({ step: at }) => at))).toEqual(
      new Set([decision + broker]),
    );
    while (navigation.cursor.towards(1)?.step === navigation.at) await press();
    expect(presentation.sentence).toMatch(outcome);
    await press();
    expect(presentation.slide?.kind).toBe('summary');
    await press(-1);
  }
});

test.each([
  ['talk-invent', FIRST_DECISION],
  ['talk-5', itemsOf('talk-5')],
])('in %s, presses that wait for a run stop where the audience is asked', async (_, items) => {
  const [patient, hasty] = [await talk(items), await talk(items)];
  const { navigation } = patient;
  while (navigation.openVote === null) await patient.press();
  void hasty.navigation.turns.hold(nextTask);
  for (let presses = 0; presses < 20; presses += 1) hasty.presentation.go(1);
  await hasty.watch();
  expect(hasty.navigation.state()).toEqual(navigation.state());
});
