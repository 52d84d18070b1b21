import { range } from 'd3';
import * as fc from 'fast-check';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { COURSE } from '#content/course/order';
import type { Highlight } from '#sim/core/subject';
import { loadLanguage } from '#base/i18n/load';
import { choose, ENGLISH } from '#base/i18n/texts';
import { caseCount, SEED, seeds } from '#testing/random-cases';
import type { FrameData } from '#analysis/reports/index';
import { ARTBOARDS, artboardFor, scaleIn, type ArtboardName } from './artboards/artboards';
import type { Picture } from './artboards/picture';
import type { Mark } from './marks/mark';
import { marksAtRest, marksBetween } from './motion/between';
import { keyframeAt } from './motion/keyframe';
import { pictureOf, picturesOn } from './pictures';
import { flawsOf } from './testing/flaws';
import { framesOf, sandboxFrames } from './testing/frames';

const RANDOM = [
  // Its verdict removes five brokers at once, and wraps on the rule card.
  { brokers: 6, seed: 5 },
  { brokers: 1, seed: SEED },
  ...seeds(2).map((seed) => ({ brokers: 2 + ((3 * seed) % 5), seed })),
].map(({ brokers, seed }) => ({
  name: `${brokers} brokers, seed ${seed}`,
  load: () => sandboxFrames(brokers, seed),
}));

const course: readonly string[] = COURSE;
const OTHERS = scenarios.map(({ id }) => id).filter((id) => !course.includes(id));
const anyOther = fc.noBias(fc.constantFrom(...OTHERS));
const drawn = await fc.sample(anyOther, { seed: SEED, numRuns: caseCount(1) });
const SCRIPTED = [...new Set([...COURSE, ...drawn])].map((id) => ({
  name: id,
  load: () => framesOf(id),
}));

const ALL_ARTBOARDS = Object.keys(ARTBOARDS) as ArtboardName[];
/** The other artboards leave things out. */
const SHOWING_SUBJECTS: readonly ArtboardName[] = [
  'wide',
  'slide',
  'tall',
  'square',
  'low',
  'pair',
];

/** A step about a highlight has a mark whose key begins like this. */
const SHOWN_BY: Partial<Record<Highlight, RegExp>> = {
  producer: /^producer card/,
  consumer: /^consumer card/,
  controller: /^controller card/,
  isr: /^(isr|tile) /,
  minIsr: /^(isr|tile) /,
  highWatermark: /^(flag|tile|crown)/,
  leaderEpoch: /^(epoch|tile|controller card)/,
};

/** What a step is about, but its picture does not show. */
function missingIn({ marks }: Picture, { subject, staging, index }: FrameData): string[] {
  if (!subject.isNamed || index === 0) return [];
  const wanted = [
    ...subject.highlights.flatMap((each) =>
      staging.withheld.includes(each) ? [] : (SHOWN_BY[each] ?? []),
    ),
    ...subject.brokers.map((broker) => new RegExp(`^row ${broker}$`)),
  ];
  return wanted
    .filter((mark) => !marks.some(({ key }) => mark.test(key)))
    .map((mark) => `${mark.source} is not drawn`);
}

/** The flaws of the frames' pictures at rest, in both languages. */
async function flawsOn(artboards: readonly ArtboardName[], frames: readonly FrameData[]) {
  const flaws: string[] = [];
  for (const language of ['zh', 'en'] as const) {
    choose(await loadLanguage(language));
    for (const name of artboards)
      for (const frame of frames) {
        const keyframe = keyframeAt({ before: null, frame }, Infinity, true);
        const picture = pictureOf(keyframe, ARTBOARDS[name]);
        const missing = SHOWING_SUBJECTS.includes(name) ? missingIn(picture, frame) : [];
        for (const flaw of [...flawsOf(picture), ...missing])
          flaws.push(`${language} ${name} ${frame.index}: ${flaw}`);
      }
  }
  return flaws;
}

afterEach(() => {
  choose(ENGLISH);
});

test.each(OTHERS)(
  'each step of %s is readable and shows its subject, on a laptop and a phone',
  async (id) => {
    const steps = (await framesOf(id)).filter(({ subject }) => subject.isNamed);
    expect(await flawsOn(['wide', 'tall'], steps)).toEqual([]);
  },
);

describe.each([...SCRIPTED, ...RANDOM])('$name', ({ load }) => {
  let frames: readonly FrameData[] = [];
  beforeAll(async () => {
    frames = await load();
  });

  test('on every artboard, words are large enough, stay in their boxes and are not covered, and a step’s subject is drawn', async () => {
    const chosen = frames.filter(({ subject, index }) => subject.isNamed || index % 25 === 0);
    expect(await flawsOn(ALL_ARTBOARDS, chosen)).toEqual([]);
  });

  test('nothing jumps: a phase begins and ends with its keyframes, and moves in small steps', () => {
    const art = ARTBOARDS.wide;
    const pictureAt = picturesOn(art);
    const jumps = frames.slice(1, 80).flatMap((frame) =>
      frame.transition.phases.flatMap((_, phase) => {
        const moment = { before: frames[frame.index - 1] ?? null, frame };
        const [from, to] = [pictureAt(moment, phase - 1, false), pictureAt(moment, phase, false)];
        let share = 0;
        const moving = marksBetween(from, to, art, { share: () => share });
        const stills = range(STILLS + 1).map((at) => {
          share = at / STILLS;
          return placesOf(moving);
        });
        return [
          ...movedBetween(placesOf(marksAtRest(from, art)), stills[0], 0.01),
          ...stills.slice(1).flatMap((still, at) => movedBetween(stills[at], still, art.width / 5)),
          ...movedBetween(stills.at(-1), placesOf(marksAtRest(to, art)), 0.01),
        ].map((key) => `${frame.index}.${phase}: ${key}`);
      }),
    );
    expect(jumps).toEqual([]);
  });
});

const STILLS = 30;

function placesOf(marks: readonly Mark[]) {
  const places = new Map<string, { x: number; y: number }>();
  for (const mark of marks) {
    const { key, opacity = 1 } = mark;
    if (opacity > 0.9 && !key.startsWith('ground ') && !key.startsWith('edge '))
      places.set(key, { x: mark.x, y: mark.y });
  }
  return places;
}

/** The marks that move further than `most`. If that is next to nothing, no mark may appear or vanish either. */
function movedBetween(one = placesOf([]), other = placesOf([]), most = 0): string[] {
  const moved = most < 1 ? [...other.keys()].filter((key) => !one.has(key)) : [];
  for (const [key, was] of one) {
    const is = other.get(key);
    if (is ? Math.hypot(is.x - was.x, is.y - was.y) > most : most < 1) moved.push(key);
  }
  return moved;
}

test.each([
  { place: 'a laptop of 1366x650', width: 986, height: 500, px: 11 },
  { place: 'an upright phone', width: 375, height: 420, px: 11 },
  { place: 'a sideways phone', width: 600, height: 280, px: 11 },
])('the smallest words have $px px on $place', ({ px, ...room }) => {
  const art = ARTBOARDS[artboardFor(room)];
  expect(art.small * scaleIn(room, art)).toBeGreaterThanOrEqual(px);
});
