// The search for causes skips parts of its replays. These tests make those replays in full.

import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import { finish } from '#sim/engine/finish';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { kafka } from '#sim/models/kafka/model';
import { seeds } from '#testing/random-cases';
import { vary } from '../vary';
import { faultsOf, type Fault } from '../vary/faults';
import { subsetsOf } from './causes';
import { isDecided } from './decided';
import { FaultReplays } from './fault-replays';
import { counterpartsIn, lengthOf, outcomesOf, type Outcome } from './outcomes';
import { endMsOf } from './replays';
import { commandsWith, messOf } from './testing/mess';

function played(config: TrackHandle['config'], commands: readonly Command[]): TrackHandle {
  const track = openTrackOf(kafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

function playedWithout(run: TrackHandle, faults: readonly Fault[]): TrackHandle {
  const removals = faults.map(({ position }) => ({ kind: 'remove', position }) as const);
  return played(run.config, vary(run, removals, { includesRepairs: true }).commands);
}

test.each(seeds(2))(
  'in mess %i, a replay from a checkpoint equals a replay from the start',
  (seed) => {
    const { config, faults: planned } = messOf(seed);
    const run = played(config, commandsWith(planned, 50_000));
    const faults = faultsOf(run, { includesRepairs: true });
    const replays = new FaultReplays(run);
    for (const left of subsetsOf(faults).slice(1)) {
      const replay = finish(replays.without(left, { further: faults, isEnough: () => false }));
      const whole = playedWithout(run, left);
      const { view, history } = replay.inPartition(0).end;
      expect(history).toEqual(whole.inPartition(0).end.history);
      expect(view.brokers).toEqual(whole.inPartition(0).end.view.brokers);
      expect([view.nowMs, replay.work]).toEqual([endMsOf(whole), whole.work]);
    }
  },
);

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const BROKERS = [1, 2, 3];

/** The leader is isolated while it takes acks=1 writes. Minutes later, all brokers crash, and `afterCrash` follows. */
function runWithLoss(afterCrash: readonly Command[]): { run: TrackHandle; loss: Outcome } {
  const producers = [{ client: 'producer', intervalMs: 2_000, config: { acks: '1' } }];
  const run = played({ ...kafkaDefinition.defaultConfig, clients: { producers, consumers: [] } }, [
    wait(5_000),
    { type: 'disconnect', node: 1, peer: 2 },
    { type: 'disconnect', node: 1, peer: 3 },
    wait(5_000),
    { type: 'crash', node: 1 },
    { type: 'reconnect', node: 1 },
    wait(15_000),
    { type: 'start', node: 1 },
    wait(150_000),
    ...BROKERS.map((node): Command => ({ type: 'crash', node })),
    ...afterCrash,
    ...BROKERS.map((node): Command => ({ type: 'start', node })),
    wait(30_000),
  ]);
  return { run, loss: defined(outcomesOf(run).find(({ kind }) => kind === 'lost')) };
}

test.each([
  { later: 'crashes', afterCrash: [], stopsEarly: true },
  {
    later: 'a lost disk',
    afterCrash: [{ type: 'loseLog', broker: 1 } as const],
    stopsEarly: false,
  },
])(
  'with $later ahead, a replay for a loss stops early: $stopsEarly',
  ({ afterCrash, stopsEarly }) => {
    const { run, loss } = runWithLoss(afterCrash);
    const earlier = faultsOf(run).filter(({ fromMs }) => fromMs < loss.toMs);
    expect(earlier).toHaveLength(3);
    for (const left of subsetsOf(earlier).slice(1)) {
      const replay = finish(
        new FaultReplays(run).without(left, {
          further: [],
          isEnough: (one, stage) => isDecided(one, loss, stage),
        }),
      );
      expect(endMsOf(replay) < endMsOf(run) - 30_000).toBe(stopsEarly);
      expect(lengthOf(counterpartsIn(replay, loss))).toBe(
        lengthOf(counterpartsIn(playedWithout(run, left), loss)),
      );
    }
  },
);
