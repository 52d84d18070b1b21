// Each lesson's Try it has a rule to discover. Its folder states it from Kafka's settings, and this checks it against the runs.

import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { checkTryIt } from '#documents/lessons/try-it/check-try-it';
import { optionsOf, valuesOf } from '#documents/lessons/try-it/try-it';
import { resultSentence } from '#documents/lessons/try-it/words';
import { Sweep } from '#worker/try-it/sweep';
import { scenarios } from '../catalogue';
import { chinese } from '../testing/chinese';
import { COURSE } from './order';
import { testDataOf } from './testing/lesson-data';
import { sentBefore, type Rule } from './testing/try-rule';

const lessonOf = (id: string) => defined(scenarios.find((each) => each.id === id));
const wordsIn = (text = '') => text.split(' ').length;

/** The rules of the Try its outside the course. */
const OTHER_RULES: Readonly<Record<string, Rule>> = {
  'follower-gc-pause': (ms) => [ms === 0 ? 'Keeps up' : 'Falls behind', ms / 1_000],
  'isolated-leader': (ms, acks) => {
    if (ms <= 9_000) return ['Stays the leader', 0];
    if (acks === 'all') return ['Deposed, nothing acknowledged', 0];
    return ['Deposed, and loses records', sentBefore(ms, [1_500, 5_500, 9_500, 13_500])];
  },
};

const tryIts = [...COURSE, ...Object.keys(OTHER_RULES)];

test.each(tryIts)('%s follows its rule, and reaches every region', async (id) => {
  const lesson = lessonOf(id);
  const tryIt = defined(lesson.tryIt);
  const rule = OTHER_RULES[id] ?? testDataOf(id).tryRule;
  checkTryIt(lesson);
  const sweep = await Sweep.of(lesson, tryIt);
  const values = valuesOf(tryIt.slider);
  const reached = new Set();
  for (const option of optionsOf(tryIt)) {
    const ruleAt = (value: number) => rule(value, option ?? '');
    const isAtBorder = (value: number, at: number) =>
      [values[at - 1], values[at + 1]].some(
        (other = value) => ruleAt(other)[0] !== ruleAt(value)[0],
      );
    // Both sides of each border between regions, and the slider's lowest value.
    for (const value of new Set([...values.filter(isAtBorder), defined(values[0])])) {
      const { point, track } = await sweep.at({ value, option });
      const [region, min, max = min] = ruleAt(value);
      const outcome = point.outcome.isUnfinished === true ? Infinity : point.outcome.value;
      const where = `at ${value} with ${option}`;
      expect(tryIt.regions[point.region]?.name, where).toBe(region);
      expect(outcome, where).toBeGreaterThanOrEqual(min);
      expect(outcome, where).toBeLessThanOrEqual(max);
      expect(
        track.rows.kinds.filter((kind) => kind.startsWith('Command')),
        where,
      ).toEqual([]);
      expect(resultSentence(tryIt, point)).not.toContain('{');
      const shows = tryIt.regions[point.region]?.shows ?? tryIt.shows;
      if (shows !== undefined && 'event' in shows)
        expect(track.frame(point.frame).event, where).toMatchObject(shows.event);
      reached.add(region);
    }
  }
  expect(reached.size).toBe(tryIt.regions.length);
});

test.each(tryIts)('%s has all its texts in Chinese', (id) => {
  const tryIt = defined(lessonOf(id).tryIt);
  const texts = defined(chinese.scenarios[id]?.tryIt);
  const shapeOf = ({ explanation, outcomeLabel, regions }: typeof texts | typeof tryIt) => [
    explanation === undefined,
    outcomeLabel === undefined,
    regions.map(({ headline }) => headline.match(/\{\w+\}/g)?.sort()),
  ];
  expect(shapeOf(texts)).toEqual(shapeOf(tryIt));
  expect(texts.switch !== undefined).toBe(wordsIn(tryIt.switch?.label) > 1);
});
