// Random sandbox runs with one to six brokers, at three sizes and in both languages.
import { range } from 'd3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { loadLanguage } from '#i18n/load';
import { choose, ENGLISH } from '#i18n/messages';
import { IS_FULL } from '#testing/sweep';
import type { FrameData } from '#worker/protocol/index';
import { phoneStageHeight } from './layout';
import { DESKTOP, sandboxFrames, stageOf, type Size } from './testing/pictures';
import { missingFrom, overflowsOf, problemsOf } from './testing/problems';

/** Besides the frames with a rejection or at the end of a step, every so many are checked. */
const STRIDE = IS_FULL ? 3 : 23;

function sizesFor(brokers: number): Record<string, Size> {
  return {
    laptop: DESKTOP,
    projector: { width: 1280, height: 520, scale: 20 / 14 },
    phone: { width: 390, height: phoneStageHeight(brokers), phone: true },
  };
}

function problemsIn(frames: readonly FrameData[], size: Size): readonly string[] {
  const stage = stageOf(size);
  return frames.flatMap((frame) => {
    const { index, subject, transition } = frame;
    const isRejection = transition.flights.some(
      ({ check, state }) => check?.error && state !== 'failed',
    );
    if (index % STRIDE !== 0 && !subject.isNamed && !isRejection) return [];
    const before = frames[index - 1] ?? null;
    const still = stage({ before, frame, phase: transition.phases.length })(1);
    const moving = transition.phases.flatMap((_, phase) => {
      const pictureAt = stage({ before, frame, phase }, true);
      return [0.3, 0.45, 0.6].flatMap((share) => overflowsOf(pictureAt(share)));
    });
    return [...problemsOf(still), ...missingFrom(still, frame), ...moving].map(
      (problem) => `frame ${index}: ${problem}`,
    );
  });
}

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  beforeAll(async () => {
    choose(await loadLanguage(language));
  });
  afterAll(() => {
    choose(ENGLISH);
  });

  const runs = range(IS_FULL ? 48 : 6).map((seed) => ({
    brokers: (seed % 6) + 1,
    seed: 2 * seed + Number(language === 'zh'),
  }));
  test.each(runs)(
    'nothing overlaps, leaves its box or is left out with $brokers brokers and seed $seed',
    async ({ brokers, seed }) => {
      const frames = await sandboxFrames(brokers, seed);
      const found = Object.entries(sizesFor(brokers)).flatMap(([name, size]) =>
        problemsIn(frames, size).map((problem) => `${name}, ${problem}`),
      );
      expect(found).toEqual([]);
    },
  );
});
