import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { openTrackOf } from '#sim/engine/track-handle';
import { anyCommand } from '#sim/models/command-schema';
import { configSchema } from '#sim/models/kafka/config-schema';
import { KAFKA_4_4, settingsOf } from '#sim/models/kafka/defaults';
import { kafka } from '#sim/models/kafka/model';
import { brokersOf, configOf, openedState } from './cluster';
import { explore, type Options } from './explore';
import { ROWS } from './failures';
import { limitsOf } from './limits';
import { ROW_IDS, type RowId, type SearchedRow, type Witness } from './result';
import { changesOf, searchFix } from './search-fix';
import { resultOf, searchRow } from './search-row';
import { DEFAULT_SETTINGS, type CheckSettings } from './settings';
import { stagesOf, witnessOf } from './witness';

const FIRST_LOSS = { stopsAtLoss: true };
const ONE_RECORD = { records: 1 };

/** Searches a row, and checks that its run gives the same verdict in the engine. */
function search(change: Partial<CheckSettings>, id: RowId, options: Partial<Options> = {}) {
  const row = resultOf(searchRow({ ...DEFAULT_SETTINGS, ...change }, id, options));
  if (row.verdict === 'not-applicable') throw new Error(`${id} does not apply`);
  expect(replayedLosses(row.witness) > 0).toBe(row.verdict === 'loss');
  return row;
}

/** Replays a run as the page does, and returns the losses on its scoreboard. */
function replayedLosses({ config, commands, moments }: Witness) {
  const track = openTrackOf(kafka, v.parse(configSchema, config));
  const startMs = track.end.view.nowMs;
  for (const [index, command] of commands.entries()) {
    track.perform(v.parse(anyCommand, command));
    const { nowMs, partition } = track.end.view;
    const own = moments.filter((moment) => moment.command === index);
    expect(own.length).toBeLessThan(2);
    for (const moment of own) {
      expect(moment.atMs).toBe(nowMs - startMs);
      if (moment.kind === 'leaderChanged') expect(partition.leader).toBe(moment.leader);
      if (moment.kind === 'isrChanged') expect(partition.isr).toEqual(moment.isr);
    }
  }
  const types = track.frames({ from: 0, to: track.frameCount }).map(({ event }) => event.type);
  expect(types.filter((type) => type.startsWith('Command'))).toEqual([]);
  const { partition, clients } = track.end.view;
  expect(partition.isr).toEqual(config.brokers);
  const { lost, acknowledged } = defined(clients).scoreboard;
  expect(moments.at(-1)).toMatchObject({
    kind: 'settled',
    command: commands.length - 1,
    acknowledged: { length: acknowledged },
    lost: { length: lost },
  });
  return lost;
}

const kindsOf = ({ witness }: SearchedRow) => witness.moments.map(({ kind }) => kind);

describe('Kafka 4.4 with three replicas', () => {
  test.each([
    ['rolling-restart', 'no-loss', 'continue'],
    ['one-crash', 'no-loss', 'paused'],
    ['two-crashes', 'no-loss', 'blocked'],
    ['leader-isolated', 'no-loss', 'paused'],
    ['one-zone', 'no-loss', 'paused'],
    ['one-disk', 'no-loss', 'paused'],
    ['alone-then-disk', 'no-loss', 'blocked'],
    ['lag-then-crashes', 'no-loss', 'blocked'],
    ['lag-then-disks', 'loss', 'blocked'],
    ['power-loss', 'loss', 'blocked'],
  ] as const)('min 2 and acks=all: %s has %s, and writes are %s', (id, verdict, writes) => {
    const row = search({}, id);
    expect(row).toMatchObject({ verdict, writes, bounds: { records: 2, interruptions: null } });
    if (verdict === 'no-loss')
      expect(kindsOf(row).includes('stillWaiting')).toBe(writes === 'blocked');
  });

  test.each([
    ...(['rolling-restart', 'one-crash', 'leader-isolated', 'one-disk'] as const).map(
      (id) => [{ acks: '1' }, id, 'loss'] as const,
    ),
    [{ minIsr: 1 }, 'alone-then-disk', 'loss'],
    [{ minIsr: 1 }, 'one-crash', 'no-loss'],
    [{ minIsr: 1 }, 'one-disk', 'no-loss'],
    [{ unclean: true }, 'lag-then-crashes', 'loss'],
    [{ unclean: true }, 'one-crash', 'no-loss'],
    [{ acks: '0' }, 'one-crash', 'loss'],
    [{ idempotence: false }, 'one-crash', 'no-loss'],
  ] as const)('%o: %s has %s', (change, id, verdict) => {
    expect(search(change, id, FIRST_LOSS).verdict).toBe(verdict);
  });

  test.each([{ acks: '1' }, { minIsr: 1 }, { unclean: true }] as const)(
    '%o also loses what the defaults lose',
    (change) => {
      expect(search(change, 'lag-then-disks', FIRST_LOSS).verdict).toBe('loss');
      expect(search(change, 'power-loss', FIRST_LOSS).verdict).toBe('loss');
    },
  );

  test('with acks=1, the first handover of a rolling restart needs two writes 1 to 3 ms apart to lose one', () => {
    const settings = { ...DEFAULT_SETTINGS, acks: '1' } as const;
    const start = openedState(configOf(settings));
    const onlyLeader = ROWS['rolling-restart'].failure([1], start);
    const lossWith = (records: number) =>
      resultOf(explore(start, onlyLeader, { ...limitsOf('rolling-restart', 3), records })).loss;
    expect(lossWith(1)).toBeNull();
    const loss = lossWith(2);
    const [first, second] = stagesOf(loss).filter(
      ({ action }) => action.commands[0]?.type === 'send',
    );
    expect([1, 2, 3]).toContain(defined(second).atMs - defined(first).atMs);
    expect(replayedLosses(witnessOf(start, onlyLeader, loss))).toBe(1);
  });

  test.each([
    [{ minIsr: 3 }, 'rolling-restart', 'blocked'],
    [{ minIsr: 5 }, 'one-crash', 'blocked'],
    [{ zones: 1 }, 'one-zone', 'blocked'],
    [{ controllers: 'combined' }, 'one-zone', 'paused'],
    [{ controllers: 'combined', zones: 2 }, 'one-zone', 'blocked'],
    // With min 1, only the lost quorum can be the reason.
    [{ controllers: 'combined', zones: 2, minIsr: 1 }, 'one-zone', 'blocked'],
  ] as const)('%o: in %s, writes are %s', (change, id, writes) => {
    expect(search(change, id, ONE_RECORD)).toMatchObject({ verdict: 'no-loss', writes });
  });
});

describe('older versions', () => {
  test('Kafka 0.10 loses a record in two crashes, by truncating to the high watermark', () => {
    const row = search({ kafka: '0.10' }, 'two-crashes', FIRST_LOSS);
    expect(row.verdict).toBe('loss');
    expect(kindsOf(row)).toContain('truncated');
  });

  test('a rolling restart goes on after a broker has joined the ISR before it is unfenced', () => {
    const change = { kafka: '0.10', replicas: 2, acks: '0' } as const;
    const row = search(change, 'rolling-restart', { ...ONE_RECORD, isPlain: true });
    expect(row.verdict).toBe('loss');
    expect(row.witness.commands.filter(({ type }) => type === 'shutdown')).toHaveLength(2);
  });

  test('the truncation rule of 0.10 alone is enough for that', () => {
    const config = configOf(DEFAULT_SETTINGS);
    const behaviour = { ...KAFKA_4_4, truncateByHighWatermark: true };
    const start = openedState({ ...config, kafka: { ...settingsOf(config), behaviour } });
    const failure = ROWS['two-crashes'].failure(brokersOf(DEFAULT_SETTINGS), start);
    const { loss } = resultOf(
      explore(start, failure, { ...limitsOf('two-crashes', 3), ...FIRST_LOSS }),
    );
    expect(replayedLosses(witnessOf(start, failure, loss))).toBeGreaterThan(0);
  });

  test('without eligible leader replicas, the last ISR member is elected with an empty disk', () => {
    expect(search({ kafka: '4.0', elr: false }, 'alone-then-disk', FIRST_LOSS).verdict).toBe(
      'loss',
    );
  });
});

describe('the search', () => {
  test.each([
    [{}, 'leader-isolated'],
    [{ acks: '1' }, 'leader-isolated'],
    [{ acks: '0' }, 'one-disk'],
  ] as const)('recognising states changes no verdict: %o, %s', (change, id) => {
    const plain = search(change, id, {
      ...ONE_RECORD,
      isPlain: true,
      everySchedule: () => undefined,
    });
    const { verdict, writes, runsTried } = search(change, id, ONE_RECORD);
    expect({ verdict, writes }).toEqual({ verdict: plain.verdict, writes: plain.writes });
    expect(runsTried).toBeLessThan(plain.runsTried);
  });

  test('says when it reaches its limit', () => {
    expect(search({}, 'two-crashes', { statesMax: 100 }).verdict).toBe('unfinished');
  });

  test('reports progress that never decreases', () => {
    const reports = [...searchRow(DEFAULT_SETTINGS, 'leader-isolated')];
    const fractions = reports.map(({ fraction }) => fraction);
    expect(fractions.length).toBeGreaterThan(1);
    expect(fractions).toEqual(fractions.toSorted((one, other) => one - other));
  });

  test('leaves out the failures that need a second replica', () => {
    const settings = { ...DEFAULT_SETTINGS, replicas: 1 };
    const left = ROW_IDS.filter(
      (id) => resultOf(searchRow(settings, id)).verdict === 'not-applicable',
    );
    expect(left).toEqual(['two-crashes', 'alone-then-disk', 'lag-then-crashes', 'lag-then-disks']);
  });

  test('states the narrower bounds of a large cluster', () => {
    expect(search({ replicas: 5, minIsr: 3 }, 'lag-then-disks')).toMatchObject({
      verdict: 'loss',
      bounds: { faults: 5, interruptions: 1, repairsAnywhere: false },
    });
  });
});

describe('the smallest change', () => {
  test.each([
    [{ acks: '0' }, 'leader-isolated', { acks: 'all' }],
    [{ replicas: 1, minIsr: 1 }, 'one-disk', { replicas: 2 }],
    [{ replicas: 1, minIsr: 1, acks: '1' }, 'one-disk', { replicas: 2, acks: 'all' }],
  ] as const)('%o in %s needs %o', (change, id, expected) => {
    const fix = resultOf(searchFix({ ...DEFAULT_SETTINGS, ...change }, id));
    expect(fix.kind === 'found' && fix.change).toEqual(expected);
  });

  test.each([
    [{ kafka: '4.0', elr: false }, { change: { kafka: '4.4', elr: true } }],
    [{ elr: false }, { change: { elr: true } }],
    [{ minIsr: 1 }, { change: { minIsr: 2 } }],
  ] as const)('says whether Eligible Leader Replicas are the reason: %o', (change, expected) => {
    const settings = { ...DEFAULT_SETTINGS, replicas: 2, ...change };
    expect(resultOf(searchFix(settings, 'alone-then-disk'))).toMatchObject(expected);
  });

  test('no setting survives a power loss', () => {
    const changesTried = changesOf(DEFAULT_SETTINGS, 'power-loss').length;
    expect(resultOf(searchFix(DEFAULT_SETTINGS, 'power-loss'))).toEqual({
      kind: 'none',
      changesTried,
    });
  });
});
