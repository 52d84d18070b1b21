import { expect, test } from 'vitest';
import { simulate, type RunFile } from '#hosts/library/index';
import { openTab } from '#worker/testing/worlds';
import { cli } from './testing/terminal';

const ALL_CLEAR = /^No record was lost/m;
const wait = (ms: number) => ({ type: 'advanceClock', ms });
const produce = (...values: string[]) => ({ type: 'produce', values });
const each = (type: string, ...nodes: number[]) => nodes.map((node) => ({ type, node }));
const ALONE = { brokers: 1, minInsyncReplicas: 1 };

async function printed(file: RunFile, ...flags: readonly string[]) {
  const { code, stdout } = await cli(['run', '-', ...flags], JSON.stringify(file));
  expect(code).toBe(0);
  const [events = '', end = ''] = stdout.split(/^End state.*\n/m);
  return { events, end };
}

/** Broker 3 misses “new”, and is later elected. */
const STALE_FOLLOWER = [
  ...[produce('old'), wait(1_000), ...each('crash', 3), wait(15_000)],
  ...[produce('new'), wait(1_000), ...each('crash', 1, 2)],
];
const UNCLEAN = [{ type: 'electLeader', election: 'unclean' }, wait(5_000)];

test('a wiped broker that is elected while it is down loses nothing', async () => {
  const wipes = [1, 2].map((broker) => ({ type: 'loseLog', broker }));
  const commands = [
    ...STALE_FOLLOWER,
    ...wipes,
    wait(15_000),
    ...each('start', 3),
    wait(15_000),
    ...UNCLEAN,
  ];
  const { events, end } = await printed(
    { config: { minInsyncReplicas: 1 }, commands },
    '--explain',
  );
  expect(events).toContain('elects broker 2 in epoch 1, although that broker is down');
  expect(end).toContain('\n“new” was acknowledged and then lost.\n');
  expect(end).toContain('1 acknowledged record was lost: “new”.');
  expect(end).not.toMatch(/“old” was|(lost|without).*“old”/);
});

test('a record that a later leader brings back is not lost', async () => {
  const commands = [
    ...[...STALE_FOLLOWER, ...each('start', 3), wait(20_000), ...UNCLEAN],
    ...[...each('crash', 3), ...each('start', 2), wait(20_000), ...UNCLEAN],
  ];
  const { end } = await printed({ config: { minInsyncReplicas: 1 }, commands }, '--explain');
  expect(end).toContain('1 record was missing for a while, and restored by a later leader: “new”.');
  expect(end).not.toMatch(/(was|then) lost/);
});

test('records that no broker has are named before any leader shows the loss', async () => {
  const failures = [1, 2, 3].map((node) => ({ type: 'crash', node, keep: 0 }));
  const { end } = await printed({ commands: [produce('a'), wait(100), ...failures] });
  expect(end).toContain('1 written record was wiped from every broker: “a”.');
});

test('failed writes and the time without a leader are named', async () => {
  const stop = (broker: number) => ({ type: 'shutdown', broker });
  const commands = [
    ...[stop(2), stop(3), wait(5_000), produce('x'), wait(1_000)],
    ...[stop(1), wait(60_000), produce('y'), wait(1_000)],
  ];
  const { end } = await printed({ commands }, '--explain');
  expect(end).toContain('The write of “x” failed.');
  expect(end.split('\n\n').at(-1)?.trim().split('\n')).toEqual([
    '2 records were not acknowledged, because the write failed or got no response: “x”, “y”.',
    'The partition had no leader for 61 s, and still has none.',
    'Brokers 1, 2 and 3 are still down.',
  ]);
});

test('a batch is lost whole, and the run says so', async () => {
  const commands = [produce('a', 'b', 'c', 'd'), wait(1_000), { type: 'crash', node: 1, keep: 2 }];
  const { events, end } = await printed({ config: ALONE, commands });
  expect(events).toContain('loses its entire log, which ended at offset 4.');
  expect(end).toMatch(/Command 3 \(crash\) .* from offset 0 on, because a batch is lost whole/);
});

test.each([
  ['2.4', false],
  ['4.4', true],
])('under Kafka %s, it is %s that a fenced broker cannot join the ISR', async (kafka, isSaid) => {
  const commands = [{ type: 'shutdown', broker: 2 }, wait(10_000)];
  const { events } = await printed({ config: { kafka }, commands });
  expect(events).toContain('The controller fences broker 2.');
  expect(events.includes('cannot become leader or join the ISR')).toBe(isSaid);
});

const DOWN = { type: 'crash', node: 'controller' };
const UP = { type: 'start', node: 'controller' };
const ALTER = { type: 'alterConfig', name: 'min.insync.replicas', value: 1 };

test.each([
  [each('start', 1), 'skipped', /^Command 1 \(start\) was skipped: broker 1 is not down\.$/m],
  [[{ type: 'crash', node: 9 }], 'rejected', /was rejected\. Broker 9 is not in this cluster/],
  [[{ type: 'reassign', replicas: [9] }, wait(100)], 'rejected', /INVALID_REPLICA_ASSIGNMENT/],
  [[{ type: 'electLeader', election: 'unclean' }, wait(100)], 'rejected', /had no effect/],
  [[{ type: 'runUntil', until: { kind: 'isrChange' }, limitMs: 100 }], 'changed', /gave up/],
  [[ALTER], 'undelivered', /its request has not arrived/],
  [[ALTER, DOWN, UP, wait(5_000)], 'undelivered', /nothing received its request/],
])('a command that does not do what it says is named: %j', async (commands, kind, words) => {
  const { end } = await printed({ commands });
  expect(end).toMatch(words);
  expect(end).not.toMatch(ALL_CLEAR);
  expect(simulate({ commands }).summary).toMatchObject({
    isAllClear: false,
    commands: [{ position: 0, kind }],
  });
});

test.each([
  [[produce('a')], '1 record was still without an outcome'],
  [[...each('pause', 3), wait(100)], 'Broker 3 is still paused.'],
  [[DOWN], 'The controller is still down.'],
  [[{ type: 'disconnect', node: 3 }, wait(20_000)], 'The ISR still lacks broker 3.'],
  [[{ type: 'failLogDir', broker: 3, dir: 0 }], 'A log directory is still faulty'],
  [
    [...each('pause', 1), wait(500), ...each('resume', 1)],
    'The leader was down, paused or still starting for 500 ms',
  ],
  [
    [...each('pause', 3), produce('a'), wait(3_000), ...each('resume', 3), wait(100)],
    'Writes waited 3 s',
  ],
  [[{ ...ALTER, value: 4 }, wait(100)], 'min.insync.replicas=4 counts as 3'],
])('there is no all-clear after %j', async (commands, words) => {
  const { end } = await printed({ commands });
  expect(end).toContain(words);
  expect(end).not.toMatch(ALL_CLEAR);
});

const SEQUENCE = { producerId: 1, producerEpoch: 0, sequence: 0 };
const CUT_OFF = { type: 'disconnect', node: 1, peer: 'client' };

test.each<[RunFile, RegExp]>([
  [
    { commands: [CUT_OFF, { type: 'read' }, { type: 'reconnect', node: 1 }] },
    /Command 2 \(read\) had no effect, because nothing received its request/,
  ],
  [
    { commands: [...each('crash', 1), ...each('start', 1), wait(20_000)] },
    /The leader was down, paused or still starting for 9 s/,
  ],
  [
    {
      modelId: 'minikafka',
      commands: [
        { type: 'read', offset: 50 },
        { type: 'promote', broker: 9 },
      ],
    },
    /Command 1 \(read\) was rejected.*\nCommand 2 \(promote\) was rejected/,
  ],
  [{ commands: [{ type: 'shutdown', broker: 1 }] }, /Broker 1 is still shutting down/],
  [{ commands: [{ type: 'failFetcherPartition', broker: 2 }] }, /Broker 2 has stopped fetching/],
  [
    {
      config: { kafka: { zones: 3, voters: 'dedicated' } },
      commands: [{ type: 'crashVoter', voter: 1 }],
    },
    /Controller voter 1 is still down/,
  ],
])('there is no all-clear for %j', async (file, words) => {
  const { end } = await printed(file);
  expect(end).toMatch(words);
  expect(end).not.toMatch(ALL_CLEAR);
});

test('a write with acks=0 never waits, and is lost if it never arrives or the next leader lacks it', async () => {
  const write = (value: string) => ({ ...produce(value), acks: 0 });
  const isolate = { type: 'disconnect', node: 1 };
  const { end } = await printed({
    commands: [isolate, write('a'), wait(10), CUT_OFF, write('b'), wait(20_000)],
  });
  expect(end).toContain('2 records were counted as written and then lost: “a”, “b”.');
  expect(end).not.toContain('still without an outcome');
  expect(end).not.toContain('Writes waited');
});

test('a retry that the leader recognizes is the same record', async () => {
  const write = { ...produce('a'), producer: SEQUENCE };
  const commands = [
    write,
    wait(100),
    write,
    wait(100),
    { type: 'crash', node: 1, keep: 0 },
    ...each('start', 1),
    wait(15_000),
  ];
  const { end } = await printed({ config: ALONE, commands });
  expect(end).toMatch(/^1 record was acknowledged\.\n1 acknowledged record was lost: “a”\./);
});

test('a finished reassignment is named, and is no trouble', async () => {
  const commands = [produce('a'), wait(100), { type: 'reassign', replicas: [1, 3] }, wait(5_000)];
  const { end } = await printed({ commands });
  expect(end).toMatch(
    /^1 record was acknowledged\.\nThe replicas changed from \[1, 2, 3\] to \[1, 3\]\.\n/,
  );
  expect(end).toMatch(ALL_CLEAR);
});

test('a value that the model raises gets a warning, in the terminal and in the page', async () => {
  const consumer = { type: 'configureConsumer', client: 'c', config: { 'fetch.max.wait.ms': 0 } };
  const config = { clients: { producers: [{ client: 'app', intervalMs: 1 }] } };
  const text = JSON.stringify({ config, commands: [consumer] });
  const warnings = /intervalMs=50 instead of 1,.*fetch\.max\.wait\.ms=10 instead of 0,/s;
  expect((await cli(['run', '-'], text)).stdout).toMatch(warnings);
  expect((await cli(['run', '-', '--json'], text)).stderr).toMatch(warnings);
  expect((await openTab().ask({ type: 'importRun', text })).warning?.sentence).toMatch(warnings);
});

test('the page names the skipped commands of a typed file', async () => {
  const text = JSON.stringify({ commands: each('start', 1, 2, 3, 1) });
  const { warning } = await openTab().ask({ type: 'importRun', text });
  expect(warning?.sentence).toMatch(
    /^Command 1 was skipped\..*broker 3 is not down\. There is 1 more warning\.$/,
  );
});

test('a consumer that misses deleted records gets no all-clear', async () => {
  const poll = [{ type: 'poll', client: 'c' }, wait(1_000)];
  const config = { clients: { consumers: [{ client: 'c', polling: false }] } };
  const commands = [
    ...[...poll, produce('a'), wait(1_000), ...poll, produce('b'), produce('c'), wait(1_000)],
    ...[{ type: 'deleteRecords', before: 3 }, wait(1_000), ...poll, ...poll],
  ];
  const { end } = await printed({ config, commands });
  expect(end).toContain('cannot continue at offset 1');
  expect(end).not.toMatch(ALL_CLEAR);
});

test('a failed write that is in the log is named', async () => {
  const commands = [...each('pause', 3), { ...produce('a'), timeoutMs: 100 }, wait(500)];
  expect((await printed({ commands })).end).toContain(
    '1 such record was stored all the same: “a”.',
  );
});

test('a debrief says that the last ISR member wins with an empty log', async () => {
  const commands = [
    ...[
      produce('a'),
      wait(1_000),
      ...[2, 3].map((broker) => ({ type: 'shutdown', broker })),
      wait(1_000),
    ],
    ...[{ type: 'crash', node: 1, keep: 0 }, wait(15_000), ...each('start', 1), wait(10_000)],
  ];
  const { end } = await printed({ config: { kafka: '3.9' }, commands }, '--explain');
  expect(end).toContain(
    'Broker 1 led the partition after losing its copy of “a”, which had been acknowledged',
  );
});

test('--story prints the steps and the end, and adds them to the last line of --json', async () => {
  const file = {
    commands: [produce('a'), wait(1_000), ...each('crash', 1), wait(15_000)],
  } as RunFile;
  const [all, steps] = [await printed(file), await printed(file, '--story')];
  const { story, events } = simulate(file);
  expect(steps.end).toBe(all.end);
  expect(
    steps.events
      .trimEnd()
      .split('\n')
      .map((line) => line.replace(/^.*? s {2}/, '')),
  ).toEqual(story.map(({ text }) => text));
  expect(story.map(({ text }) => text.split('.')[0])).toEqual([
    '“a” is committed, and the high watermark advances to 1',
    'Broker 1 crashes',
    'Broker 2 is elected leader in epoch 1',
  ]);
  expect(events[story[1]?.toFrame ?? 0]?.type).toBe('NodeChanged');

  const lastLine = async (...flags: string[]): Promise<unknown> =>
    JSON.parse(
      (await cli(['run', '-', '--json', ...flags], JSON.stringify(file))).lines.at(-1) ?? '',
    );
  expect(await lastLine('--story')).toMatchObject({ story });
  expect(await lastLine()).not.toHaveProperty('story');
  expect((await printed({ commands: [] }, '--story')).events).toContain('This run has no steps');
});

test('the unclean setting is explained only where KRaft leaves a replica unelected', async () => {
  const commands = [...STALE_FOLLOWER, wait(20_000), ...each('start', 3), wait(20_000)];
  const kafka = { version: '3.7', uncleanLeaderElection: true, brokerSessionTimeoutMs: 9_000 };
  expect((await printed({ config: { kafka }, commands: [] })).end).toMatch(ALL_CLEAR);
  expect((await printed({ config: { kafka }, commands })).end).toMatch(/did not elect broker 3/);
  const { end } = await printed({ config: { kafka: { ...kafka, zookeeper: true } }, commands });
  expect(end).toMatch(/was lost: “new”/);
  expect(end).not.toMatch(/KRaft/);
});

test('Kafka 0.10 holds an unclean election by default', async () => {
  const commands = [...STALE_FOLLOWER, wait(20_000), ...each('start', 3), wait(20_000)];
  expect((await printed({ config: { kafka: '0.10' }, commands })).end).toMatch(/was lost: “new”/);
});
