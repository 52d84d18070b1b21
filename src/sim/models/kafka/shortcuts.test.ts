// The clock and the recorder skip work that cannot matter. These tests do that work anyway, along random walks.

import { once } from 'es-toolkit';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { runSlice } from '#sim/engine/slice';
import { appendCommand, createTrack } from '#sim/engine/track';
import { caseCount, SEED } from '#testing/random-cases';
import { runClientsToRest } from './clients/run';
import { kafkaDefinition } from './definition';
import { kafka } from './model';
import { happenNext, isPaused } from './rules/clock';
import { nextTimer } from './rules/next-timer';
import { firesBefore, timersOf, type Timer } from './rules/running-timers';
import { Sim } from './sim';
import { messagesIn } from './in-flight';
import { Player } from './testing/player';
import { anyTopicsWalk, anyZoneWalk, walk } from './testing/walk';
import { view } from './view';

const sampling = { seed: SEED, numRuns: caseCount(3) };
const walks = [
  ...(await fc.sample(anyTopicsWalk(30), sampling)),
  ...(await fc.sample(anyZoneWalk(30), sampling)),
];
/** The messages and timers that are followed after each command. */
const STEPS = 40;

describe.each(walks.map((each, index) => ({ ...each, index })))('walk $index', (drawn) => {
  const { config } = drawn;
  const commandsOf = once(() => walk(config, drawn.wishes, () => false).commands);

  test('the clock finds the first timer, and leaves the clients nothing to do', () => {
    const player = new Player(config);
    for (const command of commandsOf()) {
      player.take(command);
      const nowhere = () => undefined;
      const sim = new Sim({ state: player.state, commandNumber: 0, write: nowhere, emit: nowhere });
      for (let step = 0; step < STEPS && happenNext(sim, sim.nowMs + 60_000); step += 1) {
        const { state } = sim;
        const first = timersOf(state)
          .filter(({ node }) => !isPaused(state, node))
          .reduce<Timer | null>(
            (best, timer) => (best && !firesBefore(timer, best) ? best : timer),
            null,
          );
        expect(nextTimer(state)).toEqual(first);
        if (state.clients === undefined) continue;
        runClientsToRest(sim);
        expect(sim.state === state, `the clients had work at ${state.nowMs} ms`).toBe(true);
      }
    }
  });

  test('frames that are taken early are the same, and no later rule changes their states', () => {
    let { state } = createTrack(kafka, config).head;
    for (const [index, command] of commandsOf().entries()) {
      const slice = { commandNumber: index + 1, command, start: null, from: 0, to: null };
      const early: string[] = [];
      const takeEarly = (frame: unknown) => early.push(JSON.stringify(frame));
      for (const frame of runSlice(kafka, state, slice, { takeEarly }).frames) takeEarly(frame);
      const whole = runSlice(kafka, state, slice);
      expect(whole.frames.map((frame) => JSON.stringify(frame))).toEqual(early);
      ({ state } = whole);
    }
  });

  test('outlines record the same track as whole views', () => {
    const commands = commandsOf();
    const [outlined, whole] = [kafka, { ...kafka, outline: view }].map((model) => {
      const track = createTrack(model, config);
      for (const command of commands) appendCommand(track, model, command);
      const { rows, metricChanges, partitions, breaks, checkpoints, head } = track;
      const views = [...checkpoints, head].map(({ view }) => view);
      return JSON.stringify([rows, metricChanges, partitions, breaks, views, head.history]);
    });
    expect(outlined).toBe(whole);
  });
});

test('the clients notice that a request is gone, even if nothing else has changed', () => {
  const player = new Player(kafkaDefinition.defaultConfig);
  player.take({
    type: 'configureProducer',
    client: 'p',
    config: { acks: 0, 'enable.idempotence': false },
  });
  player.take({ type: 'advanceClock', ms: 100 });
  player.take({ type: 'setLink', from: 'client', to: 1, state: 'open', delayMs: 1_000 });
  player.take({ type: 'send', client: 'p' });
  player.take({ type: 'advanceClock', ms: 100 });
  const request = messagesIn(player.state.inFlight).find(
    ({ content }) => content.kind === 'Produce',
  );
  player.take({ type: 'dropMessage', message: defined(request).id });
  expect(player.events.at(-1)).toMatchObject({ type: 'RecordsLost', count: 1 });
});
