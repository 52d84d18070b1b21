import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { COURSE } from '#content/course/order';
import { attemptsOf } from '#content/course/testing/lesson-data';
import type { Command } from '#sim/core/command';
import type { Selection } from '#sim/core/model';
import { defined } from '#sim/core/testing/defined';
import type { TrackHandle } from '#sim/engine/track-handle';
import type { Scenario } from '#documents/lessons/scenario';
import { caseCount } from '#testing/random-cases';
import challengeVerdict from '#texts/challenge-verdict';
import type { Obstacle } from '#analysis/reports/index';
import { afterActions, obstacleOf } from '#analysis/scenarios/attempt';
import { menuOf } from '../../sandbox/menu';
import type { MenuItem } from '../../sandbox/menu-item';
import { startOf } from './testing/challenge-start';
import { commandsFor } from './testing/follow-advice';

const ADVICE_STEPS_MAX = 10;
/** Each makes the usual advice useless: no record arrives, a shutdown is pending, nobody can take over, or a disk is slow. */
const UNUSUAL: readonly (readonly Command[])[] = [
  [
    { type: 'disconnect', node: 2, peer: 1 },
    { type: 'disconnect', node: 1, peer: 'client' },
  ],
  [
    { type: 'disconnect', node: 2, peer: 'controller' },
    { type: 'shutdown', broker: 2 },
  ],
  [
    { type: 'crash', node: 1 },
    { type: 'disconnect', node: 'controller' },
  ],
  [
    { type: 'crash', node: 1 },
    { type: 'crash', node: 3 },
  ],
  [
    { type: 'disconnect', node: 2 },
    { type: 'failFetcherPartition', broker: 2 },
  ],
  [
    { type: 'crash', node: 1 },
    { type: 'slowLogDir', broker: 1, delayMs: 60_000 },
  ],
  [
    { type: 'slowLogDir', broker: 1, delayMs: 20_000 },
    { type: 'crash', node: 'controller' },
  ],
  [
    { type: 'disconnect', node: 3, peer: 1 },
    { type: 'slowLogDir', broker: 2, delayMs: 60_000 },
  ],
];
/** The same for a single lesson. */
const UNUSUAL_IN: Readonly<Record<string, typeof UNUSUAL>> = {
  // The follower rejoins the ISR, but the consumer cannot reach it.
  'reading-from-a-follower': [
    [
      { type: 'disconnect', node: 3, peer: 'client' },
      { type: 'slowLogDir', broker: 3, delayMs: 60_000 },
    ],
    [{ type: 'partitionZone', zone: 'a' }],
  ],
  // The cluster settles before the leader has learned of the new replica.
  'moving-a-replica': [[{ type: 'disconnect', node: 3 }]],
};

function commandsIn(items: readonly MenuItem[]): readonly Command[] {
  return items.flatMap(({ action, unavailable }) => {
    if (unavailable !== undefined) return [];
    if (action.kind === 'submenu') return commandsIn(action.items);
    return action.kind === 'command' ? [action.command] : [];
  });
}

/** What the menus of the brokers, the controller and the clients offer without a form. */
function menuActions({ end: { view, history } }: TrackHandle): readonly Command[] {
  const marks: Selection[] = [
    ...view.brokers.map(({ brokerId }) => ({ kind: 'broker', broker: brokerId }) as const),
    { kind: 'controller' },
    { kind: 'client', role: 'producer' },
    { kind: 'client', role: 'consumer' },
  ];
  const produced = history.produceRequests.promises.size;
  const commands = marks.flatMap((mark) => commandsIn(menuOf(mark, view, produced).items));
  // The menus at both ends of a link offer the same disconnection.
  const keyOf = (command: Command): string =>
    JSON.stringify(
      command.type === 'disconnect' && command.peer !== undefined
        ? [command.node, command.peer].sort()
        : command,
    );
  return [...new Map(commands.map((command) => [keyOf(command), command])).values()];
}

/** The verdicts that a learner gets who follows the advice. Null means that the challenge is solved. */
type Verdicts = readonly (Obstacle | null)[];

const textOf = ({ reason, remedy }: Obstacle): string => `${reason}; ${remedy ?? ''}`;

/** The advice that led neither to a solution nor to a new attempt; none if it did. */
function endlessAdvice(verdicts: Verdicts): readonly string[] {
  const open = verdicts.filter((verdict) => verdict !== null && verdict.needs !== 'newAttempt');
  return open.length < verdicts.length ? [] : open.map((verdict) => textOf(defined(verdict)));
}

function verdictsAt(lesson: Scenario, track: TrackHandle, most = ADVICE_STEPS_MAX): Verdicts {
  const verdict = obstacleOf(lesson, track);
  if (verdict?.needs !== 'action' || most === 1) return [verdict];
  const remedy = commandsFor(defined(verdict.remedy), track.end.view);
  return [verdict, ...verdictsAt(lesson, afterActions(lesson, track, ...remedy), most - 1)];
}

function expectAdviceToEnd(lesson: Scenario, actions: readonly Command[]): void {
  const verdicts = verdictsAt(lesson, afterActions(lesson, startOf(lesson), ...actions));
  expect(endlessAdvice(verdicts), JSON.stringify(actions)).toEqual([]);
}

function expectSpecific(verdict: Obstacle, actions: readonly Command[]): void {
  const text = textOf(verdict);
  const attempt = `${JSON.stringify(actions)}: ${text}`;
  expect([null, challengeVerdict().runClock], attempt).not.toContain(verdict.remedy);
  // The clock has run for as long as waiting could help.
  expect(verdict.needs, attempt).not.toBe('time');
  expect(text, attempt).toMatch(/broker|controller|ISR|acks|replica/);
  expect(text, attempt).not.toMatch(/ELR|LEO|HW|unclean|undefined/);
  // Neither an event type nor an invariant, and the reason never says what to do.
  expect(text, attempt).not.toMatch(/\b[A-Za-z][a-z]+[A-Z][a-z]/);
  expect(verdict.reason, attempt).not.toContain(verdict.remedy);
}

const lessonOf = (id: string) => defined(scenarios.find((scenario) => scenario.id === id));

describe.each(COURSE)('the challenge of %s', (id) => {
  const lesson = lessonOf(id);
  const isSolvedBy = (...actions: readonly Command[]): boolean =>
    obstacleOf(lesson, afterActions(lesson, startOf(lesson), ...actions)) === null;

  test('tells the right attempts from the wrong ones', () => {
    const { right, detours = [], wrong } = attemptsOf(id);
    expect([...right, ...detours].filter((actions) => !isSolvedBy(...actions))).toEqual([]);
    expect(wrong.filter((actions) => isSolvedBy(...actions))).toEqual([]);
  });

  test('is not solved by waiting', () => {
    expect(isSolvedBy({ type: 'advanceClock', ms: 60_000 })).toBe(false);
  });

  test('has a menu action that does not solve it', () => {
    expect(menuActions(startOf(lesson)).every((action) => isSolvedBy(action))).toBe(false);
  });

  test('has a specific answer to up to two menu actions, and its advice ends', async () => {
    // All lessons draw the same numbers, and most have the same menus, so each one shifts its choice.
    const choice = fc.noBias(fc.nat()).map((drawn) => drawn + COURSE.indexOf(id));
    await fc.assert(
      fc.property(fc.tuple(choice, choice), (choices) => {
        let track = startOf(lesson);
        const actions: Command[] = [];
        for (const chosen of choices) {
          const offered = menuActions(track);
          const action = defined(offered[chosen % offered.length]);
          actions.push(action);
          track = afterActions(lesson, track, action);
          const verdicts = verdictsAt(lesson, track);
          const [verdict = null] = verdicts;
          if (verdict === null) return;
          expect(endlessAdvice(verdicts), JSON.stringify(actions)).toEqual([]);
          expectSpecific(verdict, actions);
        }
      }),
      { numRuns: caseCount(1), endOnFailure: true },
    );
  });
});

test('advice ends after an unusual attempt in any lesson', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...COURSE), fc.constantFrom(...UNUSUAL), (id, actions) => {
      expectAdviceToEnd(lessonOf(id), actions);
    }),
    { numRuns: caseCount(12), plugins: [fc.unbiased()] },
  );
});

test.each(Object.entries(UNUSUAL_IN))(
  'advice ends after the unusual attempts of %s',
  (id, attempts) => {
    for (const actions of attempts) expectAdviceToEnd(lessonOf(id), actions);
  },
);
