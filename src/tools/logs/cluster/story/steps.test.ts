import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { adviceOn, openQuestions } from '../../explain/restart';
import { readEvidence } from '../../read-evidence';
import { topicText, type Row } from '../../testing/cluster-text';
import { storyIn } from '../../testing/story-of';
import { restartPlan } from '../restart-plan';
import { describePlan } from './plan';
import { ELECTIONS_MAX, STEPS, stepsOf } from './steps';

const logged = (message: string, second = 0) =>
  `[2026-03-04 10:00:${String(second).padStart(2, '0')},000] INFO ${message}\n`;
const version = (release: string) =>
  logged(`Kafka version: ${release} (org.apache.kafka.common.utils.AppInfoParser)`);
const shrink = (partition: number, to: string) =>
  logged(
    `Partition [t,${partition}] on broker 1: Shrinking ISR for partition [t,${partition}] from 1,2,3 to ${to} (kafka.cluster.Partition)`,
    30,
  );
const dated = (time: string, output: string) => `2026-03-${time}\n${output}`;

function advice(...texts: string[]) {
  const story = storyIn(readEvidence(texts.map((text, index) => ({ name: `${index}`, text }))));
  const steps = [...story.episodes, ...story.findings].flatMap((item) => item.steps);
  return { ...story, steps, commands: steps.map(({ command }) => command).join('\n') };
}

const replicas = [1, 2, 3];
const BELOW: Row = { replicas, isr: [1], elr: [2] };
const NO_CANDIDATE: Row = { replicas, isr: [], elr: [] };

describe('a step that can lose data', () => {
  test('does not clear an ELR for which a partition waits', () => {
    const { commands, text } = advice(
      topicText('t', 2, [{ replicas, isr: [], elr: [2, 3] }, BELOW]),
    );
    expect(commands).not.toContain('--alter');
    expect(text).toContain('Do not change min.insync.replicas until there is a leader for t-0');
  });

  test('does not clear a last known leader either', () => {
    const output = topicText('t', 2, [NO_CANDIDATE]).replace(/LastKnownElr: */, 'LastKnownElr: 1');
    expect(advice(output).text).toContain('Do not change min.insync.replicas');
    expect(advice(topicText('t', 2, [NO_CANDIDATE])).text).not.toContain('Do not change');
  });

  test('does not elect a replica that a reassignment is adding', () => {
    const output = topicText('t', 2, [
      { replicas: [4, 2, 3], isr: [2], leader: null, elr: null },
      { replicas: [1, 4] },
    ]);
    expect(advice(output).commands).toContain('unclean');
    const moving = output.replace(/Isr: 2\b/, '$&\tAdding Replicas: 4\tRemoving Replicas: 3');
    expect(advice(moving).commands).not.toContain('unclean');
  });

  test('is offered on a current output, with its risk', () => {
    const whole = advice(topicText('t', 2, [BELOW]) + topicText('u', 2, [NO_CANDIDATE]));
    const [unclean, lower] = whole.steps.filter(({ risk }) => risk === 'losesData');
    expect(unclean?.command).toContain("unclean --topic 'u' --partition 0");
    expect(lower?.command).toContain("'t' --add-config min.insync.replicas=1");
    expect(lower?.purpose).toContain('clears the topic’s eligible leader replicas');
  });

  const row = fc
    .tuple(
      fc.shuffledSubarray([1, 2, 3, 4], { minLength: 3, maxLength: 3 }),
      fc.nat(3),
      fc.nat(2),
      fc.boolean(),
    )
    .map(([ids, size, eligible, keepsLast]): Row => {
      if (size === 0 && keepsLast) return { replicas: ids, isr: ids.slice(0, 1), leader: null };
      return {
        replicas: ids,
        isr: ids.slice(0, size),
        elr: size < 2 ? ids.slice(size, size + eligible) : [],
      };
    });
  const isOffline = ({ isr, leader }: Row) => leader === null || isr?.length === 0;
  const LATER = logged('[Controller id=9] Fencing broker 4 because its session has timed out.');
  const INPUTS = {
    current: (output: string) => [output],
    'logs go on': (output: string) => [dated('04 09:00:00', output), LATER],
    'no time orders the logs': (output: string) => [output, LATER],
    filtered: (output: string) => [output.replace(/^Topic.*\n/gm, '')],
  };

  test('is offered exactly where the output is current and no clean election is at stake', async () => {
    const topics = fc.array(fc.array(row, { minLength: 1, maxLength: 3 }), {
      minLength: 1,
      maxLength: 2,
    });
    const inputs = fc.constantFrom('current', ...(Object.keys(INPUTS) as (keyof typeof INPUTS)[]));
    await fc.assert(
      fc.property(topics, inputs, (all, input) => {
        const output = all.map((rows, index) => topicText(`t${index}`, 2, rows)).join('');
        const { commands, headline, findings } = advice(...INPUTS[input](output));
        const up = all.flat().flatMap((each) => (isOffline(each) ? [] : (each.isr ?? [])));
        const first = all.find((rows) =>
          rows.some((each) => !isOffline(each) && each.isr?.length === 1),
        );
        const hasNoCandidate = (each: Row) =>
          isOffline(each) &&
          ![...(each.isr ?? []), ...(each.elr ?? [])].some((id) => up.includes(id)) &&
          each.replicas.some((id) => up.includes(id));
        expect({
          lowers: commands.includes('--alter'),
          elects: commands.includes('unclean'),
        }).toEqual({
          lowers: input === 'current' && first?.some(isOffline) === false,
          elects: input === 'current' && all.flat().some(hasNoCandidate),
        });
        if (input === 'current' || input === 'filtered') return;
        expect(commands).not.toContain('--election-type');
        expect([headline, ...findings.map(({ title }) => title)].join('\n')).not.toMatch(
          /partitions? (is|are|has|have|rejects?) /,
        );
      }),
      { numRuns: caseCount(100) },
    );
  });

  test('needs more than logs, whose last state is not called current', () => {
    const { steps, findings } = advice(shrink(0, '1'), 'min.insync.replicas=2\n');
    expect(findings[0]?.title).toBe('1 partition was below min.insync.replicas when last seen');
    expect(new Set(steps.map(({ risk }) => risk))).toEqual(new Set(['looks']));
  });
});

test('the last in-sync replica starts first, where another is down too', () => {
  const orderIn = (serving: number[]) => {
    const offline = { replicas: [1, 2], isr: [2], leader: null, elr: null };
    const { cluster, text } = advice(topicText('t', 1, [offline, { replicas: serving }]));
    const plan = describePlan(cluster, restartPlan(cluster, cluster.zones), cluster.zones);
    return [text, JSON.stringify(plan)].map((each) =>
      each.includes('start broker 2 before any other replica'),
    );
  };
  expect(orderIn([3])).toEqual([true, true]);
  expect(orderIn([1, 3])).toEqual([false, false]);
});

test('no broker is named first that is out of sync for another offline partition', () => {
  const offline = (replicas: number[]) => ({
    replicas,
    isr: replicas.slice(1),
    leader: null,
    elr: null,
  });
  const { cluster, text } = advice(
    topicText('t', 1, [offline([1, 2]), offline([2, 3]), { replicas: [4] }]),
  );
  expect(text).toMatch(/Before you start any broker, make sure.* starting broker 2 for/);
  expect(text).not.toContain('before any other replica');
  const warned = adviceOn(cluster)?.rows.filter(({ reason }) => reason.includes('disable unclean'));
  expect(warned?.flatMap(({ brokers }) => brokers)).toEqual([1, 2]);
});

test('the story, the plan and each broker’s advice warn of exactly the starts that can lose records', async () => {
  const offline = fc.record({
    holders: fc.shuffledSubarray([1, 2, 3], { minLength: 2 }),
    firstIsIn: fc.constantFrom('Isr', 'Elr', 'LastKnownElr'),
  });
  const cases = fc.record({
    rows: fc.array(offline, { minLength: 1, maxLength: 3 }),
    up: fc.subarray([1, 2, 3]),
    minIsr: fc.integer({ min: 1, max: 3 }),
  });
  const warns = (text: string) => text.includes('acknowledged records can be lost');
  await fc.assert(
    fc.property(cases, ({ rows, up, minIsr }) => {
      const topics = rows.map(({ holders, firstIsIn }, at) =>
        topicText(`t${at}`, minIsr, [{ replicas: holders, isr: [], elr: [] }]).replace(
          `\t${firstIsIn}: `,
          `$&${holders[0]}`,
        ),
      );
      const live = topicText('live', 1, [{ replicas: [4, 1, 2, 3], isr: [4, ...up] }]);
      const { cluster, text } = advice(topics.join('') + live);
      const risky = new Set(
        rows.flatMap(({ holders, firstIsIn }) =>
          holders.filter((id, at) => (at === 0 ? firstIsIn === 'LastKnownElr' : !up.includes(id))),
        ),
      );
      const warned = adviceOn(cluster)?.rows.filter(({ reason }) => warns(reason));
      expect(new Set(warned?.flatMap(({ brokers }) => brokers))).toEqual(risky);
      const plan = describePlan(cluster, restartPlan(cluster, cluster.zones), cluster.zones);
      for (const each of [text, plan.startWarnings.join()])
        expect(warns(each)).toBe(risky.size > 0);
      expect(plan.startWarnings.join().includes('Do not begin the batches')).toBe(
        risky.size > 0 && plan.batches.length > 0,
      );
      if (risky.size > 0)
        expect(JSON.stringify(plan)).not.toMatch(/started first|safest to fix|can be restarted/);
    }),
    { numRuns: caseCount(50) },
  );
});

test.each([
  ['10:00:30', true],
  ['15:00:00', false],
])('a broker that first appears at %s was missing at 10:00: %s', (clock, isMissing) => {
  const log = `[2025-03-04 10:00:00,100] INFO [Controller id=1] Currently active brokers in the cluster: Set(1, 2, 3)
[2025-03-04 ${clock},010] INFO [Controller id=1] New broker startup callback for 4 (kafka.controller.KafkaController)\n`;
  expect(advice(log).text.includes('Broker 4 is missing')).toBe(isMissing);
});

describe('kafka-log-dirs', () => {
  const FAILED = logged(
    '[ReplicaManager broker=3] Stopping serving replicas in dir /data with uuid None because the log directory has failed.',
    1,
  );

  test.each([
    'Shutdown broker because all log dirs in /data have failed',
    '[ReplicaManager broker=3] Shutdown broker because the metadata log dir /data has failed',
    '[Controller id=9] Fencing broker 3 because its session has timed out.',
  ])('does not ask a broker after “%s”', (message) => {
    for (const isr of ['1,2', '1,3']) {
      const { commands } = advice(FAILED + logged(message, 2) + shrink(0, isr));
      expect(commands).not.toContain('--broker-list 3');
      expect(commands).toContain('KafkaStorageException');
    }
  });

  test('asks a broker with a failed directory only if it still serves', () => {
    expect(advice(FAILED + shrink(0, '1,2')).commands).not.toContain('--broker-list 3');
    expect(advice(FAILED + shrink(0, '1,2') + shrink(1, '1,3')).commands).toContain(
      '--broker-list 3',
    );
  });
});

test.each([
  ['halts', [logged('Shutdown broker because all log dirs in /data have failed', 41)], true],
  [
    'is fenced',
    [logged('[Controller id=9] Fencing broker 1 because its session has timed out.', 50)],
    true,
  ],
  ['keeps running', [], false],
])(
  'a partition waits for its last in-sync broker only if that is down: after a disk failure, it %s',
  (_how, lines, isAdvised) => {
    const failed = logged('[ReplicaManager broker=1] Stopping serving replicas in dir /data', 40);
    const { text } = advice(shrink(0, '1') + failed + lines.join(''));
    expect(text.includes('Bring back broker 1')).toBe(isAdvised);
    expect(text.includes('without deleting its data')).toBe(isAdvised);
  },
);

describe('commands', () => {
  /** From Kafka's release branches: the first release that takes a form, and the first that no longer does. */
  const FORMS: readonly (readonly [RegExp, string, string?])[] = [
    [/topics.sh --bootstrap/, '2.2'],
    [/--zookeeper|zookeeper-shell/, '0.8', '3.0'],
    [/--under-min-isr/, '2.3'],
    [/configs.sh/, '0.9'],
    [/configs.sh --bootstrap/, '2.5'],
    [/api-versions/, '0.10.2'],
    [/log-dirs|replicaId=/, '1.0'],
    [/--list/, '2.6'],
    [/--all-groups/, '2.3'],
    [/consumer-groups/, '0.9'],
    [/--group GROUP$/, '0.10.1'],
    [/--new-consumer/, '0.9', '2.0'],
    [/leader-election/, '2.4'],
    [/--command-config/, '4.2'],
  ];
  const OUTPUT = topicText('t', 2, [BELOW]) + topicText('u', 2, [NO_CANDIDATE]);

  /** Every suggestion, for a cluster in which the rules on losing data allow them all. */
  function everyStep(release: string | null) {
    const { cluster } = advice(OUTPUT);
    Object.assign(cluster, { release, mayBeOld: release === null });
    const [below, ...offline] = cluster.layout.partitions;
    const {
      describeTopic,
      topicSettings,
      logDirectories,
      fetcherLines,
      preferredElection,
      uncleanElection,
      lowerMinIsr,
      ...plain
    } = STEPS;
    const suggestions = [
      ...Object.values(plain).map((suggest) => suggest()),
      describeTopic('t'),
      topicSettings('t'),
      logDirectories([1]),
      fetcherLines(1, 2),
      preferredElection(1),
      uncleanElection(offline),
      ...(below ? [lowerMinIsr(below)] : []),
    ];
    return stepsOf(suggestions, cluster, []);
  }

  test.each([
    ...'0.8.2 0.9.0 0.10.0.1 0.10.1 0.10.2 0.11.0 1.0.0 2.0.1 2.2.0 2.3.1 2.4.0 2.5.1 2.6.0 3.0.0 4.1.0 4.2.0'
      .split(' ')
      .map((release) => [release, release]),
    ['5.3.1-ccs', '2.3.1'],
    ['6.0.0-ce', '2.6.0'],
    ['8.1.0-ccs', '4.1.0'],
  ])('exist in %s', (printed, release) => {
    const isFrom = (first: string) => release.localeCompare(first, 'en', { numeric: true }) >= 0;
    const steps = everyStep(printed);
    expect(steps.length).toBeGreaterThan(8);
    for (const { purpose, command, note } of steps) {
      const lacking = FORMS.filter(
        ([form, first, removed]) =>
          form.test(`${purpose} ${command}`) &&
          (!isFrom(first) || (removed !== undefined && isFrom(removed))),
      );
      expect({ command, lacking, note }).toEqual({ command, lacking: [] });
    }
  });

  test('say what differs if the version is unknown', () => {
    const steps = everyStep(null);
    expect(steps.length).toBeGreaterThan(5);
    for (const { command, purpose, note } of steps) {
      // These search for the wording of every version of Kafka, or for text that it does not write.
      if (/gc\.log|dmesg|Truncating to offset|Kafka version/.test(command)) continue;
      expect(note).toMatch(/Kafka \d/);
      if (command.includes('leader-election'))
        expect(purpose).toMatch(/--admin.config.*4.2.*--command-config/);
    }
  });

  test('follow the version in the logs, also in the request for an output', () => {
    const { commands, cluster } = advice(version('0.10.0.1') + shrink(0, '1,2'));
    expect(commands).toContain('kafka-topics.sh --zookeeper');
    expect([commands, ...openQuestions(cluster)].join()).not.toContain('--bootstrap-server');
    const { cluster: described } = advice(
      version('2.1.0'),
      `Topic:t\tPartitionCount:1\tReplicationFactor:2\tConfigs:\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n`,
    );
    expect(openQuestions(described).join()).toMatch(
      /topics.sh --zookeeper.*configs.sh --zookeeper/,
    );
  });

  test('ignore a version that the rest of the input contradicts', () => {
    expect(advice(version('2.0.0'), topicText('t', 2, [BELOW])).cluster).toMatchObject({
      release: null,
      mayBeOld: false,
    });
    expect(advice(version('2.0.0'), version('3.9.0'), shrink(0, '1')).cluster.release).toBeNull();
  });

  test.each([
    [ELECTIONS_MAX, '--all-topic-partitions'],
    [ELECTIONS_MAX + 1, '--path-to-json-file'],
  ])('for %i elections use %s', (length, option) => {
    const rows = Array.from({ length }, () => ({ replicas, leader: 2 }));
    const { commands, cluster } = advice(topicText('t', 2, rows));
    const { zones } = cluster;
    expect(commands).toContain(`preferred ${option}`);
    const { between } = describePlan(cluster, restartPlan(cluster, zones), zones);
    expect(between?.steps.at(-1)?.command).toContain(`preferred ${option}`);
  });

  test('do not take a topic’s id for its name', () => {
    const { cluster } = advice(
      '| offset: 5 CreateTime: 1700000000000 keySize: -1 valueSize: 70 sequence: -1 headerKeys: [] payload: {"type":"PARTITION_RECORD","version":0,"data":{"partitionId":0,"topicId":"q3Zk0c1uS8m2Yb7dVt5xAw","replicas":[1,2],"isr":[1,2],"removingReplicas":[],"addingReplicas":[],"leader":2,"leaderEpoch":0,"partitionEpoch":0}}\n',
    );
    const topic = cluster.layout.partitions[0]?.topic ?? '';
    expect(topic).toBe('q3Zk0c1uS8m2Yb7dVt5xAw');
    const steps = stepsOf([STEPS.describeTopic(topic), STEPS.topicSettings(topic)], cluster, []);
    expect(steps.map(({ command }) => command)).toEqual([
      'kafka-topics.sh --bootstrap-server HOST:9092 --describe',
    ]);
  });
});
