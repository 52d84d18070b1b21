import { afterEach, describe, expect, test } from 'vitest';
import { defined } from '../../core/testing/defined';
import type { Command } from '../../core/command';
import { listMetrics, readingOf } from '../../core/metric';
import { choose, ENGLISH } from '../../i18n/messages';
import { nonStandardWording } from '../../i18n/testing/dialect';
import { KAFKA_METRICS } from '../../models/kafka/metrics/metrics';
import { openTrack } from '../../models/load';
import { conclusionOf } from '../../worker/scenarios/conclusion';
import { scenarios } from '../catalogue';
import { lessonStepsOf, stepOfLabel } from '../../lessons/check';
import { COURSE } from './order';
import { loadLanguageAndLessons } from '../load-language';

const produce = (acks: string, more = {}): Command => ({
  type: 'produce',
  acks,
  values: ['x'],
  ...more,
});
const act = (
  type: 'pause' | 'resume' | 'crash' | 'start' | 'disconnect' | 'reconnect',
  node: number,
): Command => ({ type, node });

/** For each challenge, attempts that solve it and plausible attempts that do not. The first solution follows the hint. */
const ATTEMPTS: Record<(typeof COURSE)[number], { right: Command[][]; wrong: Command[][] }> = {
  'leader-and-followers': {
    right: [
      [act('pause', 2), produce('all'), produce('all')],
      [act('crash', 2), produce('1'), produce('1')],
    ],
    wrong: [
      [produce('all'), produce('all')],
      [act('pause', 2), produce('all')],
      [act('pause', 3), produce('1'), produce('1')],
    ],
  },
  'how-a-record-is-committed': {
    right: [[act('pause', 2), produce('all'), act('resume', 2)]],
    wrong: [
      [produce('all'), produce('all')],
      [act('pause', 2), produce('all')],
      [act('pause', 2), produce('1'), act('resume', 2)],
    ],
  },
  'acks-and-min-isr': {
    right: [
      [act('start', 2), produce('all')],
      [act('start', 3), produce('all')],
    ],
    wrong: [
      [produce('1')],
      [act('start', 2)],
      [{ type: 'alterConfig', name: 'min.insync.replicas', value: 1 }, produce('all')],
    ],
  },
  'follower-leaves-the-isr': {
    right: [[{ type: 'disconnect', node: 2, peer: 1 }, produce('all')]],
    wrong: [[act('crash', 2), produce('all')], [{ type: 'disconnect', node: 2, peer: 1 }]],
  },
  'follower-rejoins-the-isr': {
    right: [
      [act('pause', 2), act('resume', 2)],
      [act('disconnect', 2), act('reconnect', 2), produce('1'), produce('1')],
    ],
    wrong: [[act('pause', 2)], [act('crash', 2), act('start', 2)]],
  },
  'leader-failover': {
    right: [
      [act('crash', 1), act('crash', 2)],
      [
        { type: 'shutdown', broker: 2 },
        { type: 'shutdown', broker: 1 },
      ],
    ],
    wrong: [[act('crash', 1)]],
  },
  'deposed-leader-is-fenced': {
    right: [[act('disconnect', 2)], [act('pause', 2)]],
    wrong: [
      [act('crash', 2)],
      [{ type: 'shutdown', broker: 2 }],
      [{ type: 'electLeader', election: 'preferred' }],
    ],
  },
  'log-truncation': {
    right: [
      [act('disconnect', 2), produce('1', { broker: 2 }), act('reconnect', 2)],
      [act('disconnect', 2), produce('all'), act('reconnect', 2)],
    ],
    wrong: [[produce('1'), act('disconnect', 2), act('reconnect', 2)]],
  },
  'unclean-leader-election': {
    right: [
      [act('start', 1), act('start', 2)],
      [act('start', 2), act('start', 1)],
    ],
    wrong: [[{ type: 'electLeader', election: 'unclean' }, act('start', 1), act('start', 2)]],
  },
  'retries-and-idempotence': {
    right: [[act('crash', 1)], [{ type: 'shutdown', broker: 1 }]],
    wrong: [[act('crash', 2)], [act('pause', 3), act('crash', 1)]],
  },
};

const lessonOf = (id: string) => defined(scenarios.find((scenario) => scenario.id === id));

/** Plays a lesson up to a step, or to its end. */
async function play(id: string, label?: string) {
  const lesson = lessonOf(id);
  const track = await openTrack(lesson.modelId, lesson.config);
  const steps = label === undefined ? undefined : stepOfLabel(lesson)(label);
  for (const { command } of lesson.steps.slice(0, steps)) track.perform(command);
  return track;
}

/** Acts as the page does, which advances the clock after each action. */
async function solves(id: string, actions: readonly Command[]) {
  const { from, waitMs } = defined(lessonOf(id).conclusion).challenge;
  const track = await play(id, from);
  for (const action of actions) {
    track.perform(action);
    if (action.type !== 'advanceClock') track.perform({ type: 'advanceClock', ms: waitMs });
  }
  return defined(conclusionOf(lessonOf(id), track)).solvedAt !== null;
}

afterEach(() => {
  choose(ENGLISH);
});

test('the course comes first in the list, and only its lessons have a conclusion', () => {
  expect(scenarios.slice(0, COURSE.length).map(({ id }) => id)).toEqual(COURSE);
  expect(scenarios.filter(({ conclusion }) => conclusion).map(({ id }) => id)).toEqual(COURSE);
});

describe.each(COURSE)('the lesson %s', (id) => {
  const lesson = lessonOf(id);
  const { takeaway, challenge, related } = defined(lesson.conclusion);

  test('has at most ten steps, one or two predictions, and links to deeper scenarios', () => {
    expect(lessonStepsOf(lesson).length).toBeLessThanOrEqual(10);
    expect([1, 2]).toContain(lesson.steps.filter(({ question }) => question).length);
    expect([2, 3]).toContain(related.length);
    const deeper = scenarios.slice(COURSE.length).map((scenario) => scenario.id);
    expect(deeper).toEqual(expect.arrayContaining([...related]));
  });

  test('concludes in standard terms, and in Chinese too', async () => {
    const { task, hint, success } = challenge;
    expect([takeaway, task, hint, success].flatMap(nonStandardWording)).toEqual([]);
    choose(await loadLanguageAndLessons('zh'));
    const chinese = defined(conclusionOf(lesson, await play(id)));
    for (const text of [chinese.takeaway, chinese.task, chinese.hint, chinese.success]) {
      expect(text).toMatch(/\p{Script=Han}/u);
    }
  });

  test('has a challenge that neither the lesson itself nor waiting solves', async () => {
    expect(conclusionOf(lesson, await play(id))?.solvedAt).toBeNull();
    expect(await solves(id, [{ type: 'advanceClock', ms: 60_000 }])).toBe(false);
  });

  test.for(ATTEMPTS[id].right.map((actions) => ({ actions })))(
    'accepts solution %#',
    async ({ actions }) => {
      expect(await solves(id, actions)).toBe(true);
    },
  );

  test.for(ATTEMPTS[id].wrong.map((actions) => ({ actions })))(
    'rejects wrong attempt %#',
    async ({ actions }) => {
      expect(await solves(id, actions)).toBe(false);
    },
  );
});

test('a branch that leaves a lesson early has no challenge', async () => {
  const track = await play('leader-and-followers', 'copied');
  track.perform(act('pause', 2));
  expect(conclusionOf(lessonOf('leader-and-followers'), track)).toBeNull();
});

test.each([
  ['follower-leaves-the-isr', 'metrics', [1, 0, 1, 0]],
  ['follower-rejoins-the-isr', 'fenced', [0, 0, 1, 0]],
  ['follower-rejoins-the-isr', 'rejoined', [0, 1, 0, 0]],
])('in %s, the metrics at “%s” are as the caption says', async (id, label, expected) => {
  const track = await play(id, label);
  const metrics = listMetrics(KAFKA_METRICS, [1]);
  const values = [
    'IsrShrinksPerSec',
    'IsrExpandsPerSec',
    'UnderReplicatedPartitions',
    'UnderMinIsrPartitionCount',
  ].map((metric) =>
    metrics.find(({ name }) => name === `name=${metric}`)?.read(readingOf(track.end.view, 0)),
  );
  expect(values).toEqual(expected);
});
