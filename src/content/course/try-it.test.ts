// Each lesson's Try it has a rule to discover. The rules are stated here from Kafka's settings, and checked against the runs.

import { expect, test } from 'vitest';
import { defined } from '../../core/testing/defined';
import { checkTryIt } from '../../lessons/try-it/check-try-it';
import { optionsOf, valuesOf } from '../../lessons/try-it/try-it';
import { resultSentence } from '../../lessons/try-it/words';
import { sampled } from '../../testing/sweep';
import { Sweep } from '../../worker/try-it/sweep';
import { scenarios } from '../catalogue';
import { lessons as chinese } from '../zh';
import { COURSE } from './order';

/** The region's name, and the outcome or its limits. */
type Rule = (value: number, option: string) => [region: string, min: number, max?: number];

/** From the start of a process until it is back in the ISR. */
const REJOIN = { min: 3_000, max: 4_000 };
const sentBefore = (ms: number, times: number[]) => times.filter((at) => at < ms).length;

const RULES: Record<(typeof COURSE)[number], Rule> = {
  'leader-and-followers': (ms) => [ms === 0 ? 'Keeps up' : 'Falls behind', ms / 1_000],
  'how-a-record-is-committed': (ms) =>
    ms < 3_000 ? ['Broker 2 is slowest', 3_000, 3_010] : ['Broker 3 is slowest', ms, ms + 10],
  'acks-and-min-isr': (down, minimum) =>
    3 - down < +minimum
      ? ['Rejected', 0]
      : [down === 2 ? 'Only one copy' : 'Acknowledged', 3 - down],
  'follower-leaves-the-isr': (ms, limit) =>
    ms <= 1.05 * +limit
      ? ['Stays in the ISR', ms, ms + 10]
      : ['Removed from the ISR', +limit, 1.1 * +limit],
  'follower-rejoins-the-isr': (ms, session) =>
    ms + REJOIN.min < +session
      ? ['Waits for its old session', +session, +session + 3_000]
      : ['No extra wait', ms + REJOIN.min, ms + REJOIN.max],
  'leader-failover': (ms, session) =>
    ms <= +session ? ['Stays the leader', ms] : ['Replaced', +session, +session + 1_000],
  'deposed-leader-is-fenced': (ms, acks) => {
    if (ms <= 9_000) return ['Stays the leader', 0];
    if (acks === 'all') return ['Deposed, nothing acknowledged', 0];
    return ['Deposed, and loses records', sentBefore(ms, [1_500, 5_500, 9_500, 13_500])];
  },
  'log-truncation': (ms, acks) => {
    if (ms >= 5_000) return ['Copied in time', 0];
    if (acks === 'all') return ['Never acknowledged', 0];
    return ['Acknowledged, then lost', sentBefore(ms, [1_200, 2_200, 3_200])];
  },
  'unclean-leader-election': (ms, isUnclean) =>
    isUnclean === 'true' && ms + REJOIN.min >= 20_000
      ? ['Goes on, loses records', 20_000, 20_100]
      : ['Waits, loses nothing', ms + REJOIN.min, ms + REJOIN.max],
  'retries-and-idempotence': (ms, isIdempotent) => {
    if (ms <= 2_000) return ['No retry', 1];
    return isIdempotent === 'true'
      ? ['Retried, stored once', 1]
      : ['Duplicated', Math.ceil(ms / 2_000)];
  },
  'topic-across-brokers': (partitions, furtherKeys) =>
    partitions <= 1 + +furtherKeys
      ? ['All are used', partitions]
      : ['Some stay empty', 1 + +furtherKeys],
  'one-crash-many-partitions': (replicas, crashed) => {
    if (replicas - +crashed >= 2) return ['Writable', 0];
    return [replicas <= +crashed ? 'Offline' : 'Below min ISR', 1, 3];
  },
  'restarting-a-cluster': (ms, startUp) => (ms <= +startUp ? ['Too soon', 3] : ['Safe', 0]),
  'leader-imbalance': (ms, isOn) =>
    isOn === 'true' && ms >= 300_000 ? ['Balanced', 1] : ['Imbalanced', 3],
  'disk-failure': (ms) =>
    ms < 20_000
      ? ['Stays offline', Infinity]
      : ['Recovers', ms + REJOIN.min, ms + 2_000 + REJOIN.max],
  'reading-from-a-follower': (ms, zone) =>
    zone === 'c'
      ? [ms > 1_000 ? 'Still waiting after 1 s' : 'Read within 1 s', ms, ms + 10]
      : ['Waits only for the commit', 1, 10],
  // Six records of 1 MB, of which the first is not throttled. Two in-sync followers take 500 kB/s of the throttle.
  'moving-a-replica': (rate, interval) => {
    const idleMs = 5_000_000_000 / rate;
    if (interval === '0') return ['Finishes', idleMs, idleMs + 1_100];
    return rate <= 600_000
      ? ['Unfinished after 1 min', Infinity]
      : ['Finishes', idleMs + 1_100, 60_000];
  },
};

const lessonOf = (id: string) => defined(scenarios.find((each) => each.id === id));
const wordsIn = (text = '') => text.split(' ').length;

test.each(COURSE)('the Try it of %s follows its rule, and reaches every region', async (id) => {
  const lesson = lessonOf(id);
  const tryIt = defined(lesson.tryIt);
  checkTryIt(lesson);
  const sweep = await Sweep.of(lesson, tryIt);
  const values = valuesOf(tryIt.slider);
  const reached = new Set();
  for (const option of optionsOf(tryIt)) {
    const ruleAt = (value: number) => RULES[id](value, option ?? '');
    const isAtBorder = (value: number, at: number) =>
      [values[at - 1], values[at + 1]].some(
        (other = value) => ruleAt(other)[0] !== ruleAt(value)[0],
      );
    for (const value of new Set([
      ...values.filter(isAtBorder),
      ...sampled(values, values.length),
    ])) {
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
      reached.add(region);
    }
  }
  expect(reached.size).toBe(tryIt.regions.length);
});

test.each(COURSE)('the Try it of %s has short captions, and all its texts in Chinese', (id) => {
  const tryIt = defined(lessonOf(id).tryIt);
  const texts = defined(chinese.scenarios[id]?.tryIt);
  expect(tryIt.regions.filter(({ headline }) => wordsIn(headline) > 16)).toEqual([]);
  expect(wordsIn(tryIt.explanation)).toBeLessThanOrEqual(30);
  const shapeOf = ({ explanation, outcomeLabel, regions }: typeof texts | typeof tryIt) => [
    explanation === undefined,
    outcomeLabel === undefined,
    regions.map(({ headline }) => headline.match(/\{\w+\}/g)?.sort()),
  ];
  expect(shapeOf(texts)).toEqual(shapeOf(tryIt));
  expect(texts.switch !== undefined).toBe(wordsIn(tryIt.switch?.label) > 1);
});
