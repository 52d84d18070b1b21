import { describe, expect, test } from 'vitest';
import { readEvidence } from '../../read-evidence';
import { placedTopics, topicText, zonesOf, type Row } from '../../testing/cluster-text';
import { IncidentText } from '../../testing/incident-text';
import { storyIn } from '../../testing/story-of';

const SHAPE = { brokers: 6, partitions: 240, partitionsPerTopic: 40, zones: 3 };
const ZONES = zonesOf(SHAPE);
const TOPICS = [...placedTopics(SHAPE)];
const ACROSS = [...ZONES.keys()].find((broker) => ZONES.get(broker) !== ZONES.get(3));

interface Replica {
  readonly topic: number;
  readonly partition: number;
  readonly leader: number | undefined;
  readonly broker: number;
}

/** Describe output in which these followers are missing. */
function without(isMissing: (follower: Replica) => boolean): string {
  return TOPICS.map((lists, topic) =>
    topicText(
      `t${topic}`,
      1,
      lists.map((replicas, partition) => {
        const [leader] = replicas;
        const isr = replicas.filter(
          (broker) => broker === leader || !isMissing({ topic, partition, leader, broker }),
        );
        return { replicas, isr };
      }),
    ),
  ).join('');
}

const shortIn = (input: Parameters<typeof readEvidence>[0]) =>
  storyIn(readEvidence(input), ZONES)
    .findings.filter(({ kind }) => kind === 'underReplicated')
    .map(({ details }) => details.join(' '));
const storyOfRows = (rows: readonly Row[], topic = 't') =>
  storyIn(readEvidence(topicText(topic, 2, rows)));

describe('what under-replicated partitions have in common', () => {
  test.each<[string, (follower: Replica) => boolean, RegExp]>([
    ['one follower', ({ broker }) => broker === 3, /^The missing follower is on broker 3\.$/],
    ['one leader', ({ leader }) => leader === 5, /\d\. All are led by broker 5\.$/],
    [
      'one pair',
      ({ leader, broker }) => broker === 3 && leader === ACROSS,
      /on broker 3\. All are led by broker \d\.$/,
    ],
    ['one zone', ({ broker }) => ZONES.get(broker) === 'rack-1', /in zone “rack-1”\.$/],
    ['one topic', ({ topic }) => topic === 2, /All belong to the topic “t2”\.$/],
    [
      'nothing that holds for all',
      ({ broker, topic }) => broker === 3 || topic === 2,
      /^The missing followers are on [^.]*\.$/,
    ],
  ])('%s', (_, isMissing, expected) => {
    expect(shortIn(without(isMissing))).toEqual([expect.stringMatching(expected)]);
  });

  test('one log directory', () => {
    const logDirs = [0, 1].map((disk) => ({
      logDir: `/disk${disk}`,
      error: null,
      partitions: TOPICS.flatMap((lists, topic) =>
        lists.flatMap((replicas, partition) =>
          replicas.includes(3) && (topic + partition) % 2 === disk
            ? { partition: `t${topic}-${partition}`, size: 1, offsetLag: 0, isFuture: false }
            : [],
        ),
      ),
    }));
    const described = without(
      ({ broker, topic, partition }) => broker === 3 && (topic + partition) % 2 === 1,
    );
    const text = `${JSON.stringify({ version: 1, brokers: [{ broker: 3, logDirs }] })}\n`;
    expect(
      shortIn([
        { name: 'describe', text: described },
        { name: 'log-dirs', text },
      ]),
    ).toEqual([expect.stringContaining('log directory “/disk1” of broker 3')]);
  });

  test('a directory that is listed as failed', () => {
    const logDirs = [{ logDir: '/disk1', error: 'KafkaStorageException', partitions: [] }];
    const json = JSON.stringify({ version: 1, brokers: [{ broker: 3, logDirs }] });
    expect(
      shortIn(`${without(({ broker, topic }) => broker === 3 && topic < 3)}${json}\n`),
    ).toEqual([expect.stringContaining('reports an error for “/disk1” on broker 3')]);
  });

  test('filtered output does not prove that a broker is in no ISR', () => {
    const rows = without(({ leader }) => leader === 5).split('\n');
    expect(shortIn(rows.filter((row) => row.includes('Leader: 5')).join('\n'))).toEqual([
      expect.stringMatching(/^The missing .* led by broker 5.*describe all topics/),
    ]);
  });

  test('two brokers that are down are in no ISR', () => {
    const rows = [0, 1, 2].map(() => ({ replicas: [1, 2, 3], isr: [1] }));
    expect(storyOfRows(rows).text).toMatch(/Brokers 2 and 3 are not in the ISR of any/);
  });
});

test('one broker that leads everything is not green (L10)', () => {
  const { headline, findings, brokers } = storyOfRows(
    [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ].map((replicas) => ({ replicas, leader: 2 })),
  );
  expect(headline).toBe('Broker 2 leads all 3 partitions');
  expect(findings).toMatchObject([
    { tone: 'warning', title: '2 partitions are not on their preferred leader' },
  ]);
  expect(brokers.map(({ leaders, preferredLeaders }) => [leaders, preferredLeaders])).toEqual([
    [0, 1],
    [3, 1],
    [0, 1],
  ]);
});

test('an assignment that makes one broker lead everything gets no election', () => {
  const { findings } = storyOfRows([0, 1, 2].map(() => ({ replicas: [2, 1, 3] })));
  expect(findings).toMatchObject([{ kind: 'unevenLeaders', steps: [{ risk: 'looks' }] }]);
});

test('every finding has steps that look first, and one that loses data says so', () => {
  const { findings, text } = storyOfRows(
    [
      { replicas: [1, 2, 3], isr: [], elr: [3] },
      { replicas: [1, 2, 3], isr: [1] },
      { replicas: [1, 2, 3], isr: [2, 1] },
    ],
    '__consumer_offsets',
  );
  expect(findings.map(({ kind }) => kind)).toEqual([
    'offline',
    'belowMinIsr',
    'underReplicated',
    'underReplicated',
    'notOnPreferredLeader',
    'singlePointOfFailure',
  ]);
  for (const { steps } of findings) {
    expect(steps.map(({ risk }) => risk).join()).toMatch(/^looks(,looks)*(,changes|,losesData)?$/);
    for (const { risk, purpose, command } of steps) {
      expect(risk !== 'looks').toBe(/--alter|--election-type/.test(command));
      expect(risk !== 'looks').toBe(/lose|lost/.test(purpose));
    }
  }
  expect(text).toContain('consumer groups cannot commit offsets');
  expect(text).toContain('Bring back broker 3 first');
});

describe('the view by broker', () => {
  const statusOf = (text: string) =>
    storyIn(readEvidence(text)).brokers.find(({ broker }) => broker === 3)?.status;
  const fenced = () => new IncidentText(SHAPE).begin(0).fence(60, 3);

  test('follows a broker through an outage', () => {
    const text = fenced();
    const seen = [statusOf(text.log)];
    seen.push(statusOf(text.start(100, 3).log));
    seen.push(statusOf(text.rejoin([110, 111], 3, ({ topic }) => topic === 'topic-0').log));
    seen.push(statusOf(text.rejoin([120, 121], 3).log));
    expect(seen).toEqual(['fenced', 'started', 'partlyInSync', 'inSync']);
  });

  test('lets only a newer output replace an outage', () => {
    const healthy = new IncidentText(SHAPE);
    const [fencing = ''] = fenced()
      .log.split('\n')
      .filter((line) => line.includes('Fencing'));
    expect(statusOf(`${healthy.describe(30)}${fencing}\n`)).toBe('fenced');
    expect(statusOf(`${fencing}\n${healthy.describe(900)}`)).toBe('inSync');
  });

  test('lists the partitions that one broker or one zone takes offline', () => {
    const text = topicText('t', 1, [{ replicas: [1] }, { replicas: [1, 2] }, { replicas: [2, 3] }]);
    const zones = new Map([1, 2, 3].map((broker) => [broker, broker < 3 ? 'a' : 'b']));
    expect(storyIn(readEvidence(text), zones).singlePoints).toMatchObject([
      { brokers: [1], zone: null, partitions: [{ partition: 0 }] },
      { brokers: [1, 2], zone: 'a', partitions: [{ partition: 1 }] },
    ]);
  });
});

test('the next step for an offline partition begins with the broker that it waits for', () => {
  const { next } = storyOfRows([{ replicas: [1, 2, 3], isr: [], elr: [3] }]);
  expect(next.text).toMatch(/^Bring back broker 3 first.*copy/);
});
