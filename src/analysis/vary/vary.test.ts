import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import type { TrackHandle } from '#sim/engine/track-handle';
import { modelOf } from '#sim/models/index';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { loadModel, openTrack } from '#sim/models/load';
import { caseCount, SEED } from '#testing/random-cases';
import { CannotVary, vary, type Variation } from '.';
import { faultsOf } from './faults';
import { startVaried } from './replay-varied';

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const crash = (node: number): Command => ({ type: 'crash', node });
const start = (node: number): Command => ({ type: 'start', node });
const CONFIG = {
  ...modelOf('kafka').defaultConfig,
  kafka: { ...kafkaDefaults([1, 2, 3]), zones: ['a', 'b', 'c'], logDirs: [1, 1, 2] },
};

async function runOf(...commands: readonly Command[]): Promise<TrackHandle> {
  const track = await openTrack('kafka', CONFIG);
  for (const command of commands) track.perform(command);
  return track;
}

/** The commands of a varied run other than the clock's, each with its time, and then the length of the run. */
function timetable(track: TrackHandle, ...variations: readonly Variation[]): readonly string[] {
  let nowMs = 0;
  const lines = vary(track, variations).commands.flatMap((command) => {
    if (command.type !== 'advanceClock') return `${nowMs} ${Object.values(command).join(' ')}`;
    nowMs += command.ms;
    return [];
  });
  return [...lines, `${nowMs} end`];
}

const TWO_FAULTS: readonly Command[] = [
  ...[wait(1_000), crash(1), wait(1_000)],
  { type: 'slowLogDir', broker: 2, delayMs: 500 },
  ...[wait(1_000), start(1), wait(1_000)],
];

test.each<[Variation, string]>([
  [{ kind: 'remove', position: 1 }, '2000 slowLogDir 2 500, 4000 end'],
  [
    { kind: 'move', position: 1, atMs: 2_500 },
    '2000 slowLogDir 2 500, 2500 crash 1, 4500 start 1, 4500 end',
  ],
  [
    { kind: 'move', position: 1, atMs: 0 },
    '0 crash 1, 2000 slowLogDir 2 500, 2000 start 1, 4000 end',
  ],
  [
    { kind: 'resize', position: 1, forMs: 300 },
    '1000 crash 1, 1300 start 1, 2000 slowLogDir 2 500, 4000 end',
  ],
  [{ kind: 'resize', position: 1, forMs: null }, '1000 crash 1, 2000 slowLogDir 2 500, 4000 end'],
  [
    { kind: 'resize', position: 3, forMs: 500 },
    '1000 crash 1, 2000 slowLogDir 2 500, 2500 repairLogDir 2, 3000 start 1, 4000 end',
  ],
  [
    { kind: 'number', position: 3, field: 'delayMs', value: 7 },
    '1000 crash 1, 2000 slowLogDir 2 7, 3000 start 1, 4000 end',
  ],
  [
    { kind: 'number', position: 0, field: 'ms', value: 100 },
    '100 crash 1, 1100 slowLogDir 2 500, 2100 start 1, 3100 end',
  ],
  [
    { kind: 'add', fault: { type: 'fillLogDir', broker: 3, dir: 1 }, atMs: 500, forMs: 3_000 },
    '500 fillLogDir 3 1, 1000 crash 1, 2000 slowLogDir 2 500, 3000 start 1, 3500 repairLogDir 3 1, 3500 shutdown 3, 8500 start 3, 8500 end',
  ],
])('%o takes the repair along, and leaves the rest in its place', async (variation, expected) => {
  expect(timetable(await runOf(...TWO_FAULTS), variation).join(', ')).toBe(expected);
});

test('variations of one fault combine', async () => {
  expect(
    timetable(
      await runOf(...TWO_FAULTS),
      { kind: 'number', position: 3, field: 'delayMs', value: 7 },
      { kind: 'resize', position: 3, forMs: 200 },
      { kind: 'move', position: 3, atMs: 100 },
      { kind: 'remove', position: 1 },
    ),
  ).toEqual(['100 slowLogDir 2 7', '300 repairLogDir 2', '4000 end']);
});

test('a repair stays for as long as one of its faults does', async () => {
  const cut = (peer: number): Command => ({ type: 'disconnect', node: 1, peer });
  const run = await runOf(cut(2), cut(3), wait(1_000), { type: 'reconnect', node: 1 });
  const remove = (position: number): Variation => ({ kind: 'remove', position });
  expect(timetable(run, remove(0))).toEqual(['0 disconnect 1 3', '1000 reconnect 1', '1000 end']);
  expect(timetable(run, remove(0), remove(1))).toEqual(['1000 end']);
});

test('a fault that another one ended still ends then', async () => {
  const run = await runOf(
    { type: 'pause', node: 1 },
    wait(1_000),
    { type: 'failZone', zone: 'a' },
    wait(500),
  );
  expect(timetable(run, { kind: 'remove', position: 2 })).toEqual([
    '0 pause 1',
    '1000 resume 1',
    '1500 end',
  ]);
});

test('the commands that undo a fault are no faults themselves', async () => {
  const minIsr = (value: number): Command => ({
    type: 'alterConfig',
    name: 'min.insync.replicas',
    value,
  });
  const run = await runOf(
    minIsr(3),
    { type: 'failLogDir', broker: 3, dir: 1 },
    wait(1_000),
    minIsr(2),
    { type: 'repairLogDir', broker: 3, dir: 1 },
    { type: 'shutdown', broker: 3 },
    crash(2),
    { type: 'restoreZone', zone: 'b' },
  );
  expect(
    faultsOf(run).map(({ position, repairedBy, missing }) => [
      position,
      repairedBy.map((one) => one.position),
      missing,
    ]),
  ).toEqual([
    [0, [3], []],
    [1, [4, 5], [start(3)]],
    [6, [7], []],
  ]);
});

test('an isolation lasts exactly as long as one of its links is disconnected, however they are restored', async () => {
  const repairs = ([2, 3, 'controller'] as const).flatMap((peer): Command[] => [
    { type: 'reconnect', node: 1, peer },
    { type: 'reconnect', node: peer },
    { type: 'setLink', from: 1, to: peer, state: 'open' },
    { type: 'setLink', from: peer, to: 1, state: 'open' },
  ]);
  const orders = fc.shuffledSubarray(repairs, { minLength: repairs.length });
  for (const order of await fc.sample(orders, { seed: SEED, numRuns: caseCount(20) })) {
    const run = await runOf({ type: 'disconnect', node: 1 });
    for (const repair of order) {
      run.perform(repair);
      expect(faultsOf(run)[0]?.toMs === Infinity).toBe(run.end.view.links.length > 0);
    }
  }
});

test('a disk can be replaced while its broker is stopped, and a later shutdown is a fault of its own', async () => {
  const shutdown: Command = { type: 'shutdown', broker: 3 };
  const run = await runOf(
    { type: 'failLogDir', broker: 3, dir: 1 },
    ...[shutdown, wait(5_000)],
    { type: 'repairLogDir', broker: 3, dir: 1 },
    ...[start(3), wait(5_000), shutdown],
  );
  expect(faultsOf(run).map(({ position, missing }) => [position, missing])).toEqual([
    [0, []],
    [1, []],
    [6, [start(3)]],
  ]);
});

test('a fault that was rejected does not take the place of one that is removed', async () => {
  const run = await runOf(crash(1), wait(1_000), crash(1), wait(1_000));
  expect(timetable(run, { kind: 'remove', position: 0 })).toEqual(['2000 end']);
});

test('a wait for a condition lasts as long as it did, once the runs differ', async () => {
  const until: Command = { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 60_000 };
  const run = await runOf(crash(1), until, crash(2), until, crash(3));
  const varied = vary(run, [{ kind: 'remove', position: 2 }]);
  expect(varied.commands.map(({ type }) => type)).toEqual([
    'crash',
    'runUntil',
    'advanceClock',
    'crash',
  ]);
  const { track, rest } = startVaried(await loadModel('kafka'), run, varied);
  for (const command of rest) track.perform(command);
  expect(track.end.view.nowMs).toBe(run.end.view.nowMs);
  expect(track.end.view.brokers.map(({ state }) => state)).toEqual([
    'crashed',
    'running',
    'crashed',
  ]);
});

test('a setting changes from the start, so nothing is shared', async () => {
  const run = await runOf(...TWO_FAULTS);
  const varied = vary(run, [{ kind: 'settings', changes: { minInsyncReplicas: '3' } }]);
  expect(varied).toMatchObject({
    shared: null,
    config: { minInsyncReplicas: 3 },
    commands: TWO_FAULTS,
  });
});

test('nothing before a command on a single message can be varied, and the error says so', async () => {
  const run = await runOf(crash(3), { type: 'produce', acks: '1', values: ['a'] });
  run.perform({ type: 'dropMessage', message: defined(run.end.view.messages.at(-1)).id });
  run.perform(crash(2));
  expect(() => vary(run, [{ kind: 'remove', position: 0 }])).toThrow(/commands on single messages/);
  expect(() => vary(run, [{ kind: 'settings', changes: { acks: 'all' } }])).toThrow(CannotVary);
  expect(vary(run, [{ kind: 'remove', position: 3 }]).commands).toHaveLength(3);
});

test.each<[Variation, RegExp]>([
  [{ kind: 'remove', position: 0 }, /advanceClock is neither a fault/],
  [{ kind: 'remove', position: 99 }, /no command at position 99/],
  [{ kind: 'move', position: 1, atMs: -1 }, /-1 is not a whole number/],
  [{ kind: 'number', position: 1, field: 'ms', value: 1 }, /crash has no number “ms”/],
  [{ kind: 'number', position: 3, field: 'delayMs', value: 0 }, /commands\[3\]\.delayMs/],
  [{ kind: 'add', fault: { type: 'loseLog', broker: 1 }, atMs: 0, forMs: 1 }, /has no repair/],
])('%o is rejected with the reason', async (variation, reason) => {
  const run = await runOf(...TWO_FAULTS);
  expect(() => vary(run, [variation])).toThrow(reason);
});

test.each([1_000, 3_000])(
  'a fault that shared its repair lasts %i ms, and the other keeps its length',
  async (forMs) => {
    const outages = [1, 2].map((peer): Command => ({ type: 'disconnect', node: 3, peer }));
    const track = await runOf(...outages, wait(2_000), { type: 'reconnect', node: 3 }, wait(2_000));
    const varied = await runOf(...vary(track, [{ kind: 'resize', position: 0, forMs }]).commands);
    expect(faultsOf(varied).map(({ fromMs, toMs }) => toMs - fromMs)).toEqual([forMs, 2_000]);
  },
);
