// Lays out the still at every step of the scenarios, in each place where a stage is drawn. Nothing may be clipped or
// overlap, no message, gate or fault sign may cover a text, and a step of the course may have at most 60 words on the stage.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { INTERNALS, type Internal } from '#core/internals';
import { defined } from '#core/testing/defined';
import { loadLanguage } from '#i18n/load';
import { choose, ENGLISH } from '#i18n/texts';
import { roundRobinPlacement } from '#models/kafka/zones/placement';
import { IS_FULL, sampled } from '#testing/sweep';
import { COMPARISON_SCRIPT } from '#worker/frames/subject/script';
import type { FrameData } from '#worker/protocol/index';
import type { Moment } from '../run/moment';
import { slideLayout } from '../features/compare/layout/slide';
import { SLIDE_STAGE } from '../features/pictures/slide-moments';
import { presentationScale, PROJECTOR_STAGE } from '#present/layout/audience-view';
import { clusterPictureOf } from '../drawing/cluster/layout/testing/pictures';
import { clusterProblemsOf, clusterWordsOn } from '../drawing/cluster/layout/testing/problems';
import { SMALLEST_TYPE } from '../drawing/stage/layout/labels';
import { phoneStageHeight, stageLayout } from '../drawing/stage/layout/layout';
import {
  derivedSubjectOf,
  DESKTOP,
  framesOf,
  momentAt,
  pictureOf,
  type Size,
} from '../drawing/stage/layout/testing/pictures';
import { missingFrom, problemsOf, wordsOn } from '../drawing/stage/layout/testing/problems';

const SIX_BROKERS = [1, 2, 3, 40, 500, 999];
const PRESENTATION = { ...PROJECTOR_STAGE, scale: presentationScale(PROJECTOR_STAGE) };
const WORDS_MAX = 60;
const course = scenarios.filter(({ chapter }) => chapter === 'The course');

function phoneFor(brokers: number, internals: readonly Internal[]): Size {
  return { width: 390, height: phoneStageHeight(brokers, internals), phone: true };
}

/** The places where a stage is drawn. `own`: the internals that the scenario shows at the Basic level. */
function sizesFor(brokers: number, own: readonly Internal[] = []): (readonly [string, Size])[] {
  const basic = {
    desktop: DESKTOP,
    presentation: PRESENTATION,
    phone: phoneFor(brokers, own),
  };
  const complete = {
    'inspector, Internals': { width: 1000, height: 380 },
    'phone, Internals': phoneFor(brokers, INTERNALS),
  };
  return [
    ...Object.entries(basic).map(([name, size]) => [name, { ...size, internals: own }] as const),
    ...Object.entries(complete).map(
      ([name, size]) => [name, { ...size, internals: INTERNALS }] as const,
    ),
  ];
}

const HALVES = Object.entries({
  'half of a comparison': { width: 659, height: 489, scale: 1 },
  'half of a projected comparison': slideLayout({ width: 1280, height: 720 }).stage,
});

/** What can be judged of a still, on the ordinary stage or in the cluster view. */
interface Still {
  readonly problems: readonly string[];
  readonly words: readonly string[];
  /** What found no room. */
  readonly shortages: readonly string[];
  readonly cards: readonly { readonly name: string }[];
}

function stillOf(moment: Moment, size: Size): Still {
  if (moment.frame.cluster !== undefined) {
    const picture = clusterPictureOf(moment, size);
    const { cards } = picture;
    return {
      problems: clusterProblemsOf(picture),
      words: clusterWordsOn(picture),
      shortages: [],
      cards,
    };
  }
  const picture = pictureOf(moment, size);
  return {
    problems: problemsOf(picture),
    words: wordsOn(picture),
    shortages: [
      ...missingFrom(picture, moment.frame),
      ...(picture.miniMap === null ? [] : ['the log scrolls']),
    ],
    cards: picture.cards,
  };
}

type Judge = (picture: Still, name: string) => readonly string[];

const overlaps: Judge = ({ problems }) => problems;

/** A step of the course must have few words, and room for its message and its log. */
const crowding: Judge = (picture, name) => {
  if (/Internals|comparison/.test(name)) return [];
  const { length } = picture.words;
  return [...(length > WORDS_MAX ? [`${length} words`] : []), ...picture.shortages];
};

/** What `judge` finds in the stills of some frames, at every size. */
function findings(
  frames: readonly FrameData[],
  stills: readonly FrameData[],
  own: readonly Internal[] | undefined,
  judge = overlaps,
): readonly string[] {
  return stills.flatMap((frame) => {
    const compared = {
      ...frame,
      staging: COMPARISON_SCRIPT.stagingAt(0),
      subject: derivedSubjectOf(frame),
    };
    return [
      ...sizesFor(frame.view.brokers.length, own).map(([name, size]) => ({
        name,
        size,
        shown: frame,
      })),
      ...HALVES.map(([name, size]) => ({
        name,
        size: { ...size, internals: own ?? [] },
        shown: compared,
      })),
    ].flatMap(({ name, size, shown }) => {
      const picture = stillOf(
        { before: frames[frame.index - 1] ?? null, frame: shown, progress: 1 },
        size,
      );
      return judge(picture, name).map((problem) => `frame ${frame.index} (${name}): ${problem}`);
    });
  });
}

/** The problems at the end of each command. */
function problemsIn(frames: readonly FrameData[], own?: readonly Internal[]): readonly string[] {
  return findings(
    frames,
    frames.filter(({ index, commandNumber }) => frames[index + 1]?.commandNumber !== commandNumber),
    own,
  );
}

/** What `judge` finds at the steps and questions of a lesson. */
async function findingsAtSteps({ id, steps, internals }: (typeof course)[number], judge: Judge) {
  const frames = await framesOf(id);
  const stills = frames.filter(
    ({ index, commandNumber }) =>
      frames[index + 1]?.commandNumber !== commandNumber &&
      (commandNumber === 0 ||
        steps[commandNumber - 1]?.beat !== undefined ||
        steps[commandNumber]?.question !== undefined),
  );
  return findings(frames, stills, internals, judge);
}

describe('in a still, nothing covers or crosses text', () => {
  test.each(sampled(scenarios, 20))(
    'at any step of $id, and no step of the course is crowded',
    async (scenario) => {
      const judge: Judge = (picture, name) => [
        ...overlaps(picture, name),
        ...(course.includes(scenario) ? crowding(picture, name) : []),
      ];
      expect(await findingsAtSteps(scenario, judge)).toEqual([]);
      // `npm run test:full` also checks the commands between the steps.
      if (IS_FULL) expect(problemsIn(await framesOf(scenario.id), scenario.internals)).toEqual([]);
    },
  );

  test('in an exported picture, which has the stage of a presentation', () => {
    expect(SLIDE_STAGE).toEqual(PRESENTATION);
  });

  test('at any frame of a run that the user acts on', async () => {
    const { steps } = defined(scenarios.find(({ id }) => id === 'deposed-leader-is-fenced'));
    const frames = await framesOf('slow-follower', {
      commands: steps.map(({ command }) => command),
    });
    expect(findings(frames, sampled(frames, 8), [])).toEqual([]);
  });

  test.each(sampled(['slow-follower', 'leader-crash', 'isolated-leader'], 3))(
    'with six brokers in %s',
    async (id) => {
      expect(problemsIn(await framesOf(id, { brokers: SIX_BROKERS }))).toEqual([]);
    },
  );

  test.each([3, 6])('with %i brokers in zones that have long names', async (count) => {
    const brokers = SIX_BROKERS.slice(0, count);
    const placement = roundRobinPlacement(brokers, ['eu-central-1a', 'eu-central-1b'], 'dedicated');
    const commands = (['partitionZone', 'failZone'] as const).flatMap((type) => [
      { type, zone: type === 'failZone' ? 'eu-central-1a' : 'eu-central-1b' },
      { type: 'advanceClock', ms: 12_000 } as const,
    ]);
    expect(problemsIn(await framesOf('zone-failure', { brokers, commands, placement }))).toEqual(
      [],
    );
  });

  test.each([[[7]], [[1, 2, 3]]])(
    'with a long log of long values on brokers %j',
    async (brokers) => {
      const values = Array.from({ length: 60 }, (_, index) => `a-rather-long-value-${index}`);
      const produce = { type: 'produce', acks: '1', values } as const;
      const commands = [produce, { type: 'advanceClock', ms: 100 } as const];
      const frames = await framesOf('slow-follower', {
        brokers,
        commands: [...commands, ...commands],
      });
      expect(problemsIn(frames)).toEqual([]);
    },
  );

  describe('in Chinese', () => {
    beforeAll(async () => {
      choose(await loadLanguage('zh'));
    });
    afterAll(() => {
      choose(ENGLISH);
    });
    test.each(sampled(course, 6, 4))('at the steps of $id', async (lesson) => {
      const judge: Judge = (picture, name) => [
        ...overlaps(picture, name),
        ...(picture.words.includes('Producer') ? ['not translated'] : []),
      ];
      expect(await findingsAtSteps(lesson, judge)).toEqual([]);
    });
  });

  test('and the check notices when something does', async () => {
    const frames = await framesOf('slow-follower');
    const picture = pictureOf(momentAt(frames, ({ event }) => event.type === 'IsrChangeProposed'));
    const note = defined(picture.labels.at(-1));
    const problemsAt = (place: { x: number; y: number }) =>
      problemsOf({ ...picture, labels: [{ ...note, box: { ...note.box, ...place } }] }).join();
    const [request, gate] = [defined(picture.requests[0]), defined(picture.gates[0])];
    expect(problemsAt({ x: -5, y: 0 })).toContain('clipped');
    expect(problemsAt({ x: request.x, y: request.y })).toContain('overlaps');
    expect(problemsAt({ x: gate.x - 20, y: gate.y - 10 })).toContain('a gate');
  });
});

test.each([1, 2, 3, 4, 5, 6])('type is large enough with %i brokers', (count) => {
  const brokers = SIX_BROKERS.slice(0, count);
  const sizes = sizesFor(count);
  for (const [name, size] of [
    ...sizes,
    ['presentation', { ...PRESENTATION, internals: INTERNALS }] as const,
  ]) {
    const pixels = stageLayout({ ...size, brokers }).scale * SMALLEST_TYPE;
    expect(pixels, name).toBeGreaterThanOrEqual(name === 'presentation' ? 20 : 13);
  }
});

test('a very small stage drops its cards to keep the lanes readable', () => {
  const layout = stageLayout({ width: 320, height: 180, brokers: [1, 2, 3] });
  expect(layout.hasCards).toBe(false);
  expect(layout.scale * SMALLEST_TYPE).toBeGreaterThan(11);
});
