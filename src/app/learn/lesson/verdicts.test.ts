import { isEqual, uniqWith } from 'es-toolkit';
import * as fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { guidesOf } from '#content/course/guides';
import { COURSE } from '#content/course/order';
import { attemptsOf } from '#content/course/testing/lesson-data';
import { loadLanguageAndLessons } from '#content/load-language';
import type { Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import { choose, ENGLISH } from '#base/i18n/texts';
import type { Scenario } from '#documents/lessons/scenario';
import { caseCount, SEED } from '#testing/random-cases';
import { scenarioAt, scenarioOfRun } from '#documents/migrations/scenario-versions';
import { afterActions, obstacleOf } from '#analysis/scenarios/attempt';
import { conclusionOf } from '#analysis/scenarios/conclusion';
import { verdictOf } from '#analysis/scenarios/verdict';
import { startOf } from './testing/challenge-start';

/** The verbs of the stage's menus. */
const MOVE =
  /\b(crash|pause|resume|restart|isolate|disconnect|reconnect|restore|produce|repair|reassign|click|menu)\b/i;
/** The name of an event type, an invariant or a field. */
const CODE_NAME = /\b[A-Za-z][a-z]+[A-Z][a-z]/;

const lessonOf = (id: string) => defined(scenarios.find((scenario) => scenario.id === id));
const goalOf = ({ conclusion }: Scenario) => defined(conclusion?.challenge).goal;
const solutionOf = (id: string) => guidesOf(id).flatMap(({ moves }) => moves);

const play = (lesson: Scenario, ...moves: readonly Command[]) =>
  afterActions(lesson, startOf(lesson), ...moves);
const solves = (lesson: Scenario, moves: readonly Command[]) =>
  obstacleOf(lesson, play(lesson, ...moves)) === null;

/** Whether the moves solve a challenge, and none of them can be left out. */
function isSolutionOf(lesson: Scenario, moves: readonly Command[]): boolean {
  return solves(lesson, moves) && moves.every((_, at) => !solves(lesson, moves.toSpliced(at, 1)));
}

afterEach(() => {
  choose(ENGLISH);
});

const anyLesson = fc.noBias(fc.constantFrom(...COURSE));
const drawn = await fc.sample(anyLesson, { seed: SEED, numRuns: caseCount(3) });

// Each verdict is a search among many replays.
describe.each([...new Set(drawn)])('in the challenge of %s', (id) => {
  const lesson = lessonOf(id);
  const { right, neutral, setback } = attemptsOf(id);

  test('every move of every known solution is called right', () => {
    for (const moves of uniqWith([solutionOf(id), ...right], isEqual)) {
      let track = startOf(lesson);
      for (const move of moves) {
        track = afterActions(lesson, track, move);
        expect(verdictOf(lesson, track)?.move ?? 'right', JSON.stringify(move)).toBe('right');
      }
      expect(obstacleOf(lesson, track), JSON.stringify(moves)).toBeNull();
    }
  });

  test('a setback is called wrong, and a harmless move or a wait is neutral', () => {
    expect(verdictOf(lesson, play(lesson, setback))?.move).toBe('wrong');
    // Where time alone ends the attempt, no move is harmless.
    for (const move of neutral ? [neutral, { type: 'advanceClock', ms: 1 } as const] : [])
      expect(verdictOf(lesson, play(lesson, move))?.move).toBe('neutral');
  });

  test('the guide has no needless move', () => {
    const moves = solutionOf(id);
    expect(moves.filter((_, at) => solves(lesson, moves.toSpliced(at, 1)))).toEqual([]);
  });
});

test.each(COURSE)('the guide’s moves tick the parts of %s one by one', (id) => {
  const lesson = lessonOf(id);
  let track = startOf(lesson);
  for (const [index, { moves }] of guidesOf(id).entries()) {
    track = afterActions(lesson, track, ...moves);
    const { parts } = defined(conclusionOf(lesson, track));
    expect(parts.filter(({ doneAt }) => doneAt !== null)).toHaveLength(index + 1);
  }
});

test('the solution of a challenge is that of no other', async () => {
  const pairs = fc.shuffledSubarray([...COURSE], { minLength: 2, maxLength: 2 });
  await fc.assert(
    fc.property(fc.noBias(pairs), ([id, otherId]) => {
      const [moves, other] = [solutionOf(defined(id)), lessonOf(defined(otherId))];
      fc.pre(
        moves.every((move) => {
          const node = 'node' in move ? move.node : 'broker' in move ? move.broker : undefined;
          return typeof node !== 'number' || other.config.brokers.includes(node);
        }),
      );
      expect(isSolutionOf(other, moves)).toBe(false);
    }),
    { numRuns: caseCount(5) },
  );
});

test('no two solutions differ only in the numbers of their brokers', () => {
  const shapes = COURSE.map((id) => {
    const { leader } = startOf(lessonOf(id)).end.view.partition;
    return JSON.stringify(
      solutionOf(id).map((move) => {
        const node = 'node' in move ? move.node : 'broker' in move ? move.broker : undefined;
        return [move.type === 'shutdown' ? 'crash' : move.type, node === leader];
      }),
    );
  });
  expect(COURSE.filter((_, at) => shapes.indexOf(defined(shapes[at])) < at)).toEqual([]);
});

test('the repair of a wrong move is called right', () => {
  const lesson = lessonOf('leader-failover');
  const track = play(lesson, { type: 'crash', node: 3 }, { type: 'start', node: 3 });
  expect(verdictOf(lesson, track)?.move).toBe('right');
});

test('replacing one obstacle with another is not called right', () => {
  const lesson = lessonOf('leader-failover');
  const track = play(lesson, { type: 'pause', node: 3 }, { type: 'crash', node: 3 });
  expect(verdictOf(lesson, track)?.move).toBe('neutral');
});

test('each part has a nudge, and a label if there are several, and neither names a move', () => {
  for (const id of COURSE) {
    const guides = guidesOf(id);
    expect(guides, id).toHaveLength(goalOf(lessonOf(id)).length);
    for (const { label, nudge } of guides) {
      expect(label !== undefined, id).toBe(guides.length > 1);
      expect(nudge).toMatch(/\?$/);
      expect(`${label ?? ''} ${nudge}`).not.toMatch(MOVE);
    }
  }
});

describe('a user’s lesson, which has no guide,', () => {
  const copyOf = (id: string): Scenario => ({ ...lessonOf(id), id: `copy-of-${id}` });
  const labelsOf = (id: string) =>
    defined(conclusionOf(copyOf(id), startOf(lessonOf(id)))).parts.map(({ label }) => label);

  test('gets a checklist in plain words, in both languages', async () => {
    expect(labelsOf('acks-and-min-isr')).toEqual([
      'The ISR has at least 2 members',
      'A write is acknowledged, as the task describes',
    ]);
    expect(labelsOf('reading-from-a-follower')[0]).toBe('The ISR is {1, 2}, as the task describes');
    expect(labelsOf('topic-across-brokers')).toEqual([
      'In audit-1, there is no leader',
      'The number of offline partitions is 0',
    ]);
    for (const label of COURSE.flatMap(labelsOf)) expect(label).not.toMatch(CODE_NAME);
    choose(await loadLanguageAndLessons('zh'));
    for (const label of COURSE.flatMap(labelsOf)) expect(label).toMatch(/\p{Script=Han}/u);
  });

  test('has a first step called right if a write or a repair then completes the part', () => {
    const lesson = copyOf('follower-leaves-the-isr');
    const track = play(lesson, { type: 'disconnect', node: 2, peer: 1 });
    expect(verdictOf(lesson, track)?.move).toBe('right');
  });
});

test.each<[string, Command[]]>([
  [
    'topic-across-brokers',
    [
      { type: 'crash', node: 2 },
      { type: 'shutdown', broker: 1 },
    ],
  ],
  [
    'reading-from-a-follower',
    [
      { type: 'disconnect', node: 3, peer: 1 },
      { type: 'produce', acks: 'all', values: ['x'] },
    ],
  ],
])('release 0.3’s solution of %s stays solved, but solves no new attempt', (id, moves) => {
  const lesson = lessonOf(id);
  const stored = play(scenarioAt(lesson, 2, []));
  for (const move of moves) {
    stored.perform(move);
    stored.perform({ type: 'runUntil', until: { kind: 'settled' }, limitMs: 120_000 });
  }
  expect(conclusionOf(scenarioOfRun(lesson, stored), stored)).toMatchObject({
    solvedAt: expect.any(Number) as number,
    success: expect.stringContaining('earlier version') as string,
  });
  expect(solves(lesson, moves)).toBe(false);
});

test('no verdict in the first lesson names what that lesson does not draw', async () => {
  const lesson = lessonOf(COURSE[0]);
  const moves: Command[] = [
    ...[1, 2, 3].flatMap((node) => [
      { type: 'crash', node } as const,
      { type: 'pause', node } as const,
    ]),
    { type: 'produce', acks: 'all', values: ['x'] },
  ];
  const anyMove = fc.constantFrom(...moves);
  await fc.assert(
    fc.property(fc.array(anyMove, { minLength: 2, maxLength: 2 }), (attempt) => {
      const { reason = '', remedy } = verdictOf(lesson, play(lesson, ...attempt)) ?? {};
      expect(`${reason} ${remedy ?? ''}`).not.toMatch(
        /controller|ISR|fenced|epoch|watermark|session|elect/i,
      );
    }),
    {
      // Each move is tried alone as well.
      examples: moves.map((move) => [[move]]),
      numRuns: moves.length + caseCount(4),
      plugins: [fc.unbiased()],
    },
  );
});
