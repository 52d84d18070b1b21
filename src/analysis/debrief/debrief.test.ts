import { describe, expect, test } from 'vitest';
import { newClusterSandbox, newSandbox } from '#app/sandbox/new-sandbox';
import { sandboxWith, wait } from '#app/sandbox/testing/sandbox-with';
import type { Command } from '#sim/core/command';
import { EXPERIMENTS, type Experiment } from '#sim/core/experiment';
import { brokerOf } from '#sim/core/view';
import { defined } from '#sim/core/testing/defined';
import { experimentCommands } from '#worker/runs/experiments';
import type { TrackHandle } from '#sim/engine/track-handle';
import { MINIKAFKA_FAULTS } from '#sim/models/index';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { openTrack } from '#sim/models/load';
import { choose } from './choose';
import { DebriefCase } from './debrief-case';
import { read } from './testing/read';

const crash = (node: number | 'controller'): Command => ({ type: 'crash', node });
const start = (node: number | 'controller'): Command => ({ type: 'start', node });
const slow = (broker: number, delayMs = 60_000): Command => ({
  type: 'slowLogDir',
  broker,
  delayMs,
});
const producer = (config: Record<string, string | number | boolean>): Command => ({
  type: 'configureProducer',
  client: 'producer',
  config,
});
const sandbox = (...commands: readonly Command[]) => sandboxWith({}, commands);
/** A sandbox with Kafka's default lag limit, which is as long as a request's timeout. */
const withDefaultLagLimit = (...commands: readonly Command[]) =>
  sandboxWith({ replicaLagTimeMaxMs: '30000' }, commands);
const cluster = (...commands: readonly Command[]) => sandboxWith({}, commands, newClusterSandbox());
const PAUSE = { kind: 'paused' } as const;
const LOSS = { kind: 'lost' } as const;

function afterExperiment(track: TrackHandle, experiment: Experiment) {
  const from = track.frameCount - 1;
  for (const command of defined(experimentCommands(track, track.commands.length, experiment)))
    track.perform(command);
  return read(track, { from });
}

describe('overlapping faults', () => {
  test('a slow disk and a crash are both named, with why the healthy broker left the ISR and a way out', async () => {
    const track = await withDefaultLagLimit(slow(2), wait(10_000), crash(1), wait(80_000));
    const { headline, mechanism, lines, recovery, remedy } = read(track, PAUSE);
    expect([headline, mechanism, ...lines, recovery]).toMatchInlineSnapshot(`
      [
        "No write has succeeded for 89 s.",
        "Writes were held up for several reasons, longest while the leader was waiting for broker 3, which was in its ISR, and a disk of broker 2 was slow.",
        "Broker 2’s disk becomes slow.",
        "The high watermark has stalled at 4, so “e” is not committed.",
        "Broker 1 crashes.",
        "Broker 2 is elected leader in epoch 1.",
        "The high watermark has stalled at 4, so “e” is not committed.",
        "The write of “e” to broker 2 times out.",
        "Broker 3 leaves the ISR, which shrinks to {2}.",
        "Broker 2 rejects the write of “e” with NOT_ENOUGH_REPLICAS.",
        "To end it within 1 s: Repair the log directory of broker 2.",
      ]
    `);
    // A real disk would slow down the leader's own appends too.
    expect(await remedy()).toBeNull();
  });

  test('a fault that does nothing alone is a cause if it lengthens the pause, and otherwise a bystander', async () => {
    const causesAfter = async (ms: number) =>
      read(
        await sandbox(
          crash(1),
          { type: 'pause', node: 'controller' },
          wait(ms),
          { type: 'resume', node: 'controller' },
          wait(20_000),
        ),
        PAUSE,
      );
    expect((await causesAfter(20_000)).causes).toEqual([
      'Broker 1 crashes.',
      'The controller is paused.',
    ]);
    const brief = await causesAfter(500);
    expect(brief.causes).toEqual(['Broker 1 crashes.']);
    expect(brief.lines.join()).not.toContain('controller is paused');
  });

  test('of two faults that would each do it, both are causes', async () => {
    const unreachable: Command = { type: 'disconnect', node: 1, peer: 'client' };
    const { causes } = read(
      await sandbox(unreachable, { type: 'pause', node: 1 }, wait(6_000)),
      PAUSE,
    );
    expect(causes).toEqual([
      expect.stringContaining('Broker 1 is disconnected from a client'),
      'Broker 1 is paused.',
    ]);
  });

  test('of more than four faults the most likely are tried, and the debrief says so', async () => {
    const blip = (node: number): Command[] => [
      { type: 'pause', node },
      wait(10),
      { type: 'resume', node },
      wait(1_990),
    ];
    const track = await sandbox(...[2, 3, 2, 3, 2].flatMap(blip), crash(1), wait(12_000));
    expect(read(track, PAUSE)).toMatchObject({
      causes: ['Broker 1 crashes.'],
      notes: ['The search for causes was limited: it combined only the 4 most likely of 6 faults.'],
    });
  });

  test('a command on a single message is not replayed, and the debrief says so', async () => {
    const track = await sandbox(crash(1), wait(3_000));
    track.perform({ type: 'produce', acks: '1', values: ['X'], broker: 2 });
    track.perform({ type: 'dropMessage', message: defined(track.end.view.messages.at(-1)).id });
    track.perform(wait(12_000));
    const { causes, notes, mechanism, remedy } = read(track, PAUSE);
    expect([causes, notes]).toEqual([
      [],
      [expect.stringContaining('cannot be varied, so nothing up to 10 s')],
    ]);
    expect(mechanism).toContain('the registered leader, broker 1, was down');
    expect(await remedy()).toBeNull();
  });

  test('an outcome that the settings cause by themselves blames no fault', async () => {
    const track = await sandboxWith({ 'kafka.linkMs': '400' }, [
      { type: 'pause', node: 'controller' },
      wait(3_000),
    ]);
    expect(read(track, PAUSE)).toMatchObject({
      causes: [],
      notes: ['A replay without the run’s crashes and other injected faults has the same harm.'],
    });
  });
});

describe('a bystander', () => {
  test('is not blamed for an outcome that begins minutes after the last fault', async () => {
    const unreachable: Command = { type: 'disconnect', node: 1, peer: 'client' };
    const blip: Command[] = [{ type: 'pause', node: 3 }, wait(10), { type: 'resume', node: 3 }];
    // The automatic rebalance gives the leadership back to broker 1.
    const track = await sandbox(
      crash(1),
      wait(15_000),
      start(1),
      wait(15_000),
      unreachable,
      ...blip,
      wait(270_000),
    );
    const { causes } = read(track, PAUSE);
    expect(causes).toContainEqual(expect.stringContaining('disconnected from a client'));
    expect(causes.join()).not.toContain('paused');
  });
});

describe('a loss', () => {
  test('with acks=1 names the promise, the faults and the election, and acks=all with its price', async () => {
    const track = await sandbox(producer({ acks: '1' }));
    const { headline, mechanism, lines, place, frame, remedy } = afterExperiment(
      track,
      'worstMomentCrash',
    );
    expect([headline, mechanism, ...lines]).toMatchInlineSnapshot(`
      [
        "“e” was acknowledged and then lost.",
        "Broker 2 took over without “e”, which broker 1 had acknowledged with acks=1, without waiting for any follower.",
        "Broker 1 is isolated from the rest of the cluster, but not from clients.",
        "The high watermark has stalled at 4, so “e” is not committed.",
        "Broker 1 is reconnected to the cluster.",
        "Broker 1 crashes.",
        "Broker 2 is elected leader in epoch 1.",
        "“e” was acknowledged, but is now lost.",
      ]
    `);
    expect([track.rows.kinds[frame], place]).toEqual(['RecordsLost', { broker: 1, offset: 4 }]);
    expect(await remedy()).toMatchObject({
      effect: expect.stringMatching(
        /^1 record was lost with acks=1.*, against 0 with acks=all\.$/,
      ) as string,
      price: expect.stringContaining('a write waits until a leader has committed it') as string,
    });
  });

  test('in an unclean election names the operator’s command', async () => {
    const election: Command = { type: 'electLeader', election: 'unclean' };
    const track = await sandbox(
      crash(3),
      wait(15_000),
      crash(1),
      crash(2),
      start(3),
      wait(15_000),
      election,
      wait(1_000),
    );
    const { causes, lines, mechanism } = read(track, LOSS);
    expect(causes.at(-1)).toBe('An operator gives a command: Run an unclean leader election.');
    expect(mechanism).toMatch(/won an unclean election without .* while brokers 1 and 2 had it\.$/);
    expect(lines).toContain('Broker 3 becomes the leader in epoch 2, by an unclean election.');
  });

  test('of a hand-made request is explained too', async () => {
    const write: Command = { type: 'produce', acks: '1', values: ['Y'] };
    const { headline, causes } = read(
      await sandbox({ type: 'disconnect', node: 1 }, write, wait(12_000)),
      LOSS,
    );
    expect([headline, causes]).toEqual([
      '“Y” was acknowledged and then lost.',
      [expect.stringContaining('Broker 1 is isolated')],
    ]);
  });

  test('in MiniKafka is put down to the promotion', async () => {
    const track = await openTrack('minikafka', newSandbox('minikafka').config);
    track.perform({ type: 'advanceClock', ms: 5_700, live: true });
    const from = track.frameCount - 1;
    track.perform({ type: 'produce', acks: '1', values: ['x'] });
    track.perform(MINIKAFKA_FAULTS.promotion(track.end.view, 3).command);
    const { headline, causes, remedy } = read(track, { from });
    expect([headline, causes]).toEqual([
      '“x” was acknowledged and then lost.',
      [expect.stringContaining('broker 3')],
    ]);
    expect((await remedy())?.label).toBe('acks=all');
  });

  test('in MiniKafka is not put down to a later promotion in the same ms', async () => {
    const track = await openTrack('minikafka', newSandbox('minikafka').config);
    track.perform({ type: 'produce', acks: '1', values: ['x'] });
    for (const broker of [3, 2])
      track.perform(MINIKAFKA_FAULTS.promotion(track.end.view, broker).command);
    const { causes, mechanism, lines } = read(track, LOSS);
    expect(causes).toEqual([expect.stringContaining('broker 3')]);
    expect(mechanism).toContain('Broker 3 took over without “x”');
    expect(lines.join()).not.toMatch(/broker 2/i);
  });
});

describe('a wait', () => {
  test('behind one slow disk is one outcome, which lasts until the disk is repaired', async () => {
    const track = await sandbox(slow(3, 5_000), wait(41_700));
    expect(read(track, PAUSE)).toMatchObject({
      headline: expect.stringMatching(
        /^Writes went without an acknowledgement 8 times, for 4\d s in all\.$/,
      ) as string,
      earlierMs: null,
      recovery: expect.stringMatching(/^To end it within \d s: Repair .*broker 3/) as string,
    });
  });

  test('that a lower lag limit shortens gives the price of that limit', async () => {
    const remedy = await afterExperiment(await withDefaultLagLimit(), 'slowDisk').remedy();
    expect(remedy?.effect).toMatch(
      /^Writes paused for [34]\d s with \S+=30000, against 1\d s with replica\.lag\.time\.max\.ms=10000\.$/,
    );
    expect(remedy?.price).toContain('any follower that stalls for 10 s can leave the ISR');
  });

  test('for a failover ends by itself, and no setting is offered that would lose records', async () => {
    const { recovery, remedy } = read(
      await sandbox({ type: 'disconnect', node: 1 }, wait(5_000)),
      PAUSE,
    );
    expect(recovery).toMatch(/^It ends by itself in about \d+ s\./);
    expect(await remedy()).toBeNull();
  });

  test('of a consumer that reads from a follower is an outcome', async () => {
    const kafka = {
      ...kafkaDefaults([1, 2, 3]),
      zones: ['a', 'b', 'c'],
      rackAwareReplicaSelector: true,
    };
    const track = await openTrack('kafka', { ...newSandbox().config, kafka });
    track.perform({
      type: 'configureConsumer',
      client: 'consumer',
      config: { 'client.rack': 'b' },
    });
    for (const command of [wait(7_000), { type: 'disconnect', node: 2 } as const, wait(40_000)])
      track.perform(command);
    const { headline, mechanism, recovery } = read(track, { kind: 'stuck' });
    expect(headline).toMatch(/^A consumer has been stuck for \d\d s\.$/);
    expect(mechanism).toContain('preferred read replica was broker 2, a follower');
    expect(recovery).toContain('broker 2');
  });

  test('leads to the one before it, and a kind that never occurred has no debrief', async () => {
    const track = await sandbox(
      crash(3),
      wait(12_000),
      start(3),
      wait(12_000),
      crash(1),
      wait(12_000),
    );
    const newest = read(track, PAUSE);
    const earlier = read(track, PAUSE, { beforeMs: defined(newest.earlierMs) });
    expect([earlier.causes, earlier.earlierMs]).toEqual([['Broker 3 crashes.'], null]);
    expect(newest.causes).toContain('Broker 1 crashes.');
    expect(
      new DebriefCase(track, { of: LOSS, upTo: track.frameCount - 1, partition: null }).debrief(),
    ).toBeNull();
  });

  test('is told as it stood at the playhead', async () => {
    const track = await sandbox(crash(1), wait(20_000));
    const upTo = track.rows.kinds.lastIndexOf('PartitionChanged') - 1;
    const { headline, frame, lines } = read(track, PAUSE, { upTo });
    expect([headline, frame]).toEqual([expect.stringMatching(/^No write has succeeded/), upTo]);
    expect(lines.join()).not.toContain('becomes the leader');
  });
});

test('a duplicate names the retry, and idempotence', async () => {
  const settings = producer({ 'enable.idempotence': false, 'request.timeout.ms': 2_000 });
  const track = await sandbox(
    settings,
    { type: 'pause', node: 3 },
    wait(4_000),
    { type: 'resume', node: 3 },
    wait(5_000),
  );
  const { headline, mechanism, lines, remedy } = read(track, { kind: 'duplicated' });
  expect(headline).toBe('“e” was written more than once.');
  expect(lines).toContain('The write of “e” to broker 1 times out.');
  expect(mechanism).toContain('sent “e” without idempotence');
  expect((await remedy())?.label).toBe('enable.idempotence=true');
});

test('failed writes are explained by the ISR, also if the producer does not retry', async () => {
  const track = await sandbox(producer({ retries: 0 }), crash(2), crash(3), wait(45_000));
  for (const kind of ['failed', 'paused'] as const) {
    const { causes, mechanism } = read(track, { kind });
    expect(causes).toEqual(['Broker 2 crashes.', 'Broker 3 crashes.']);
    expect(mechanism).toContain('the ISR {1} was smaller than min.insync.replicas=2');
  }
});

describe('in a cluster', () => {
  test('a slow follower’s debrief opens a partition that it follows, while its disk is slow', async () => {
    const track = await cluster();
    const { partition, frame, causes } = afterExperiment(track, 'slowDisk');
    const { view } = track
      .inPartition(track.partitionNames.indexOf(defined(partition)))
      .frame(frame).after;
    const slowOne = defined(view.brokers.find(({ logDirs }) => logDirs?.[0]?.delayMs));
    expect(causes).toEqual([`Broker ${slowOne.brokerId}’s disk becomes slow.`]);
    expect(view.partition.replicas).toContain(slowOne.brokerId);
    expect(brokerOf(view, view.partition.leader)).not.toBe(slowOne);
  });

  test('a healthy partition’s pause is traced to the request that blocks its connection', async () => {
    // With the sandbox's own lag limit, the ISR shrinks before another partition's write has to wait.
    const track = await sandboxWith(
      { replicaLagTimeMaxMs: '30000' },
      [{ type: 'disconnect', node: 1, peer: 3 }, wait(25_000)],
      newClusterSandbox(),
    );
    const { causes, mechanism } = read(track, PAUSE, { partition: 'orders-4' });
    expect(causes).toEqual([expect.stringContaining('Broker 1 is disconnected from broker 3')]);
    expect(mechanism).toContain('still handling the producer’s earlier request for orders-3');
    expect(read(track, PAUSE).partition).not.toBe('orders-4');
  });
});

test.each<readonly [Experiment, string]>([
  ...EXPERIMENTS.map((name) => [name, 'all'] as const),
  // With weaker acks, a crash loses a record, and a slow follower holds up no write.
  ['worstMomentCrash', '1'],
  ['worstMomentCrash', '0'],
  ['slowFollower', '1'],
  ['lostDisk', '0'],
])(
  'the experiment %s with acks=%s has a short story, and a cause for its outcome',
  async (experiment, acks) => {
    const { kind, headline, causes, lines, notes } = afterExperiment(
      await sandbox(producer({ acks })),
      experiment,
    );
    expect(lines).not.toEqual([]);
    expect(lines.length).toBeLessThanOrEqual(6);
    expect([causes.length > 0, notes]).toEqual([kind !== null, []]);
    if (acks === '0') expect([headline, ...lines].join()).not.toContain('acknowledge');
  },
);

test('a loss leads with its setting and its direct fault, however it is asked for', async () => {
  const track = await sandbox(producer({ acks: '1' }));
  afterExperiment(track, 'lostDisk');
  const from = track.frameCount - 1;
  const isolation = [
    { type: 'disconnect', node: 2, holds: true },
    wait(13_000),
    { type: 'reconnect', node: 2 },
    wait(5_000),
  ] as const;
  for (const command of isolation) track.perform(command);
  const first = read(track, { from });
  expect(first.mechanism).toMatch(
    /^Broker \d took over without “\w+”, which broker 2 had acknowledged with acks=1/,
  );
  const again = read(track.upTo(track.commands.length), { kind: 'lost' });
  expect([again.mechanism, again.causes]).toEqual([first.mechanism, first.causes]);
});

test('an experiment that begins during a pause names the fault before it', async () => {
  const track = await sandbox(crash(3), wait(2_000), start(3), wait(1_000));
  expect(afterExperiment(track, 'slowFollower').causes).toContain('Broker 3 crashes.');
});

test('a recovery includes the wait that its commands need', async () => {
  const track = await sandboxWith({ replicaLagTimeMaxMs: '300000' }, [
    { type: 'failFetcherPartition', broker: 3 },
    wait(5_000),
  ]);
  expect(read(track, PAUSE).recovery).toMatch(/Shut down broker 3.*Wait for 5 s\. Start broker 3/);
});

test.each([
  [
    'the quickest of one cause',
    [{ type: 'failFetcherPartition', broker: 2 }, crash(3)],
    /: Start broker 3\.$/,
  ],
  ['two of three causes', [crash(1), crash(2), crash(3)], /: Start broker \d\. Start broker \d\.$/],
  [
    'a repair rather than a weaker setting',
    [{ type: 'alterConfig', name: 'min.insync.replicas', value: 3 }, crash(3)],
    /: Start broker 3\.$/,
  ],
] as const)('a recovery is %s', async (_, faults, expected) => {
  const track = await sandbox(...faults.flatMap((fault) => [fault, wait(12_000)]), wait(40_000));
  expect(read(track, PAUSE).recovery).toMatch(expected);
});

test.each([crash(3), { type: 'pause', node: 1 }] as const)(
  'after %j, a wait that the controller would have ended says so',
  async (fault) => {
    const { mechanism } = read(await sandbox(crash('controller'), fault, wait(50_000)), PAUSE);
    expect(mechanism).toContain(', and the controller was down.');
  },
);

test('acks=1 is no remedy for a pause, because the consumer is stuck instead', async () => {
  const faults = [crash(2), crash(3), wait(40_000)];
  expect((await read(await sandbox(...faults), PAUSE).remedy())?.label).toBe(
    'min.insync.replicas=1',
  );
  const { causes, mechanism } = read(await sandbox(producer({ acks: '1' }), ...faults), {
    kind: 'stuck',
  });
  expect(causes).toEqual(['Broker 2 crashes.', 'Broker 3 crashes.']);
  expect(mechanism).toContain('was held up while the ISR {1} was smaller than min.insync');
});

test('a recovery that loses records says how many', async () => {
  const track = await sandbox(
    crash(3),
    wait(12_000),
    crash(1),
    wait(12_000),
    crash(2),
    { type: 'loseLog', broker: 2 },
    wait(12_000),
    start(2),
    wait(12_000),
  );
  const { recovery } = read(track, PAUSE);
  expect(recovery).toMatch(
    /: Start broker 1\. But \d+ records that count as written are then lost\. Check first/,
  );
  for (const command of [start(1), wait(15_000)]) track.perform(command);
  expect(recovery).toContain(`But ${track.end.view.clients?.scoreboard.lost} `);
});

test('a recovery repairs a bystander that is in its way', async () => {
  const track = await sandbox(crash(2), crash(3), wait(15_000), crash('controller'), wait(5_000));
  expect(read(track, PAUSE).recovery).toMatch(/: Start broker \d\. Start the controller\.$/);
});

test('a wait of the producer and of a request at once is counted once', async () => {
  const track = await sandbox(
    crash(3),
    { type: 'produce', acks: 'all', values: ['Y'] },
    wait(25_000),
  );
  expect(read(track, PAUSE).headline).toMatch(/^Writes paused for [89](\.\d)? s\.$/);
});

test.each(['1', '0'])(
  'with acks=%s, a stuck consumer does not depend on the steps of the clock',
  async (acks) => {
    const stuckAfter = async (waits: readonly Command[]) =>
      (await sandbox(producer({ acks }), { type: 'disconnect', node: 1 }, ...waits)).end.history
        .harms.stuckMs;
    const ms = await stuckAfter([wait(15_000)]);
    expect(ms).toBeGreaterThan(5_000);
    expect(await stuckAfter(Array.from({ length: 15 }, () => wait(1_000)))).toBe(ms);
  },
);

test('a recovery elects the replica that has the records, if the controller would prefer an empty one', async () => {
  const crashes = [3, 2, 1].flatMap((node) => [crash(node), wait(12_000)]);
  const track = await sandbox(...crashes, { type: 'loseLog', broker: 1 }, start(3), wait(12_000));
  expect(read(track, PAUSE).recovery).toMatch(
    /: Start broker 2\. Wait for 5 s\. Run an unclean leader election\. Such an election can lose/,
  );
});

test('a recovery in one partition names those in which writes still wait', async () => {
  const track = await cluster(crash(1), crash(2), crash(3), wait(20_000));
  expect(read(track, PAUSE, { partition: 'orders-0' }).recovery).toMatch(
    /Afterwards, writes still wait in /,
  );
});

test('an election is advised also where waiting would end the pause with a loss', async () => {
  const crashes = [3, 2, 1].flatMap((node) => [crash(node), wait(12_000)]);
  const track = await sandbox(
    ...crashes,
    { type: 'loseLog', broker: 1 },
    start(3),
    start(2),
    wait(12_000),
    start(1),
  );
  expect(read(track, PAUSE).recovery).toMatch(
    /^It ends by itself.* then lost\. To end it within \d s: Run an unclean leader election\. Such[^.]*\.$/,
  );
});

test('a run without simulated clients has a recovery too', async () => {
  const track = await openTrack('kafka', kafkaDefinition.defaultConfig);
  for (const command of [
    crash(2),
    crash(3),
    { type: 'produce', acks: 'all', values: ['Y'] } as const,
    wait(5_000),
  ])
    track.perform(command);
  expect(read(track, PAUSE).recovery).toMatch(/To end it within \d+ s: Start broker/);
});

test.each([
  [
    '1',
    [{ type: 'disconnect', node: 1 }, wait(6_000), crash(1), producer({ acks: 'all' }), crash(3)],
  ],
  ['0', [crash(2), crash(3), producer({ acks: 'all' })]],
] as const)(
  'after acks=%s, a record that waits for acks=all does not make the consumer stuck',
  async (acks, commands) => {
    const track = await sandbox(producer({ acks }), wait(5_000), ...commands, wait(40_000));
    expect(track.end.history.harms.behind).toBeNull();
  },
);

test('a debrief says which of several pauses it is about', async () => {
  const track = await sandbox(
    crash(1),
    wait(30_000),
    start(1),
    wait(30_000),
    crash(2),
    wait(30_000),
  );
  const query = { of: PAUSE, upTo: track.frameCount - 1, partition: null };
  const newest = choose(track, query);
  const earlier = choose(track, { ...query, beforeMs: defined(newest.earlierMs) });
  expect([newest.among, earlier.among]).toEqual([
    { number: 2, count: 2 },
    { number: 1, count: 2 },
  ]);
});
