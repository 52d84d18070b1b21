import { describe, expect, test } from 'vitest';
import { scenarios } from '../../../content/catalogue';
import { COURSE, partOf } from '../../../content/course/order';
import type { Command } from '../../../core/command';
import type { Selection } from '../../../core/model';
import { defined } from '../../../core/testing/defined';
import type { TrackHandle } from '../../../engine/track-handle';
import { nonStandardWording } from '../../../i18n/testing/dialect';
import { stepOfLabel } from '../../../lessons/check';
import { openTrack } from '../../../models/load';
import { challengeVerdict } from '../../../worker/messages/challenge-verdict';
import type { Verdict } from '../../../worker/protocol';
import { clockAfterAction, verdictOf } from '../../../worker/scenarios/verdict';
import { menuOf } from '../sandbox/menu';
import type { MenuItem } from '../sandbox/menu-item';
import { ATTEMPTS } from './testing/attempts';
import { commandsFor } from './testing/follow-advice';

/** Otherwise, of the first actions that get the same answer, only one is followed by every second action. */
const IS_EXHAUSTIVE = process.env['FULL'] !== undefined;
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

/** The clusters of part two cost far more to settle, so only an exhaustive run tries every second action there. */
function secondActions(id: string, track: TrackHandle): readonly Command[] {
  const actions = menuActions(track);
  if (IS_EXHAUSTIVE || partOf(id)?.number === 1) return actions;
  return actions.filter(({ type }) => type === 'shutdown' || type === 'electLeader');
}

describe.each(COURSE)('the challenge of %s', (id) => {
  const lesson = defined(scenarios.find((scenario) => scenario.id === id));
  const { from } = defined(lesson.conclusion).challenge;

  async function after(before: TrackHandle, action: Command): Promise<TrackHandle> {
    const track = before.upTo(before.commands.length);
    track.perform(action);
    track.perform(await clockAfterAction(lesson, track));
    return track;
  }

  async function atStart(): Promise<TrackHandle> {
    const track = await openTrack(lesson.modelId, lesson.config);
    const steps = from === undefined ? undefined : stepOfLabel(lesson)(from);
    for (const { command } of lesson.steps.slice(0, steps)) track.perform(command);
    return track;
  }

  /** The advice that led neither to a solution nor to a new attempt; none if it did. */
  async function endlessAdvice(start: TrackHandle): Promise<readonly string[]> {
    const given: string[] = [];
    let track = start;
    while (given.length < ADVICE_STEPS_MAX) {
      const verdict = await verdictOf(lesson, track);
      if (verdict === null || verdict.needs === 'newAttempt') return [];
      given.push(`${verdict.reason}; ${verdict.remedy}`);
      if (verdict.needs === 'time') break;
      for (const command of commandsFor(verdict.remedy, track.end.view))
        track = await after(track, command);
    }
    return given;
  }

  test.each(['right', 'wrong'] as const)('tells the %s attempts from the others', async (kind) => {
    const start = await atStart();
    for (const actions of ATTEMPTS[id][kind]) {
      let track = start;
      for (const action of actions) track = await after(track, action);
      const isSolved = (await verdictOf(lesson, track)) === null;
      expect(isSolved, JSON.stringify(actions)).toBe(kind === 'right');
    }
  });

  test('has advice that ends, also after unusual attempts', async () => {
    const start = await atStart();
    for (const actions of UNUSUAL) {
      let track = start;
      for (const action of actions) track = await after(track, action);
      expect(await endlessAdvice(track), JSON.stringify(actions)).toEqual([]);
    }
  });

  test('is not solved by waiting', async () => {
    const waited = await after(await atStart(), { type: 'advanceClock', ms: 60_000 });
    expect(await verdictOf(lesson, waited)).not.toBeNull();
  });

  test('has a specific answer to every sequence of up to two menu actions, and its advice ends', async () => {
    const start = await atStart();
    const answers = new Map<string, { verdict: Verdict; actions: Command[] }>();
    /** The answer as a text; null if the challenge is solved. */
    const answerTo = async (track: TrackHandle, ...actions: Command[]) => {
      const verdict = await verdictOf(lesson, track);
      if (verdict === null) return null;
      const text = `${verdict.reason}; ${verdict.remedy}`;
      if (IS_EXHAUSTIVE || !answers.has(text))
        expect(await endlessAdvice(track), JSON.stringify(actions)).toEqual([]);
      answers.set(text, { verdict, actions });
      return text;
    };
    const followedUp = new Set<string>();
    for (const first of menuActions(start)) {
      const once = await after(start, first);
      const text = await answerTo(once, first);
      if (text === null || (followedUp.has(text) && !IS_EXHAUSTIVE)) continue;
      followedUp.add(text);
      for (const second of secondActions(id, once))
        await answerTo(await after(once, second), first, second);
    }
    const { tryAnother, runClock } = challengeVerdict();
    for (const [text, { verdict, actions }] of answers) {
      const attempt = `${JSON.stringify(actions)}: ${text}`;
      expect([tryAnother, runClock], attempt).not.toContain(verdict.remedy);
      // The clock has run for as long as waiting could help.
      expect(verdict.needs, attempt).not.toBe('time');
      expect(text, attempt).toMatch(/broker|controller|ISR|acks|replica/);
      expect(text, attempt).not.toMatch(/ELR|LEO|HW|unclean|undefined/);
      expect(nonStandardWording(text), attempt).toEqual([]);
    }
    expect(answers.size).toBeGreaterThan(0);
  }, 300_000);
});
