import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { finish } from '#sim/engine/finish';
import { modelOf } from '#sim/models/index';
import { loadModel, openTrack } from '#sim/models/load';
import { caseCount } from '#testing/random-cases';
import { replayWith } from './replay-varied';
import { scheduleOf } from './schedule';

const until = (kind: string) => ({ type: 'runUntil', until: { kind }, limitMs: 40_000 }) as Command;
const produce = (acks: string): Command => ({ type: 'produce', values: ['a'], acks });

async function runOf(commands: readonly Command[]) {
  const track = await openTrack('kafka', modelOf('kafka').defaultConfig);
  for (const command of commands) track.perform(command);
  return track;
}

const action = fc.oneof(
  fc.constantFrom('0', '1', 'all').map(produce),
  fc.record({
    type: fc.constantFrom('crash', 'start', 'pause', 'resume', 'disconnect', 'reconnect'),
    node: fc.constantFrom(1, 1, 2, 3),
  }) as fc.Arbitrary<Command>,
);
const wait = fc
  .constantFrom('acknowledgement', 'election', 'isrShrink', 'isrChange', 'highWatermark', 'settled')
  .map(until);

test('with fixed waits, every command of a run ends in the same state', async () => {
  const step = fc.tuple(fc.array(action, { minLength: 1, maxLength: 3 }), wait);
  await fc.assert(
    fc.property(fc.array(step, { minLength: 2, maxLength: 4 }), async (steps) => {
      const run = await runOf(steps.flat(2));
      const fixed = await runOf(scheduleOf(run).map(({ command }) => command));
      const endsOf = (track: typeof run) =>
        track.commands.map((_, at) => track.frame(track.lastFrameOf(at + 1)).after.view);
      expect(endsOf(fixed)).toEqual(endsOf(run));
    }),
    { numRuns: caseCount(20) },
  );
});

test('a fault that came before the fetch responses does so with acks=all too', async () => {
  const run = await runOf([
    produce('1'),
    until('acknowledgement'),
    { type: 'disconnect', node: 1 },
    { type: 'advanceClock', ms: 1_000 },
  ]);
  const replayed = finish(replayWith(await loadModel('kafka'), run, { acks: 'all' }));
  for (const { end } of [run, replayed])
    expect(end.view.brokers.map(({ log }) => log.endOffset)).toEqual([1, 0, 0]);
});
