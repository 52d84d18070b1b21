import { afterEach, expect, test } from 'vitest';
import { LIMITS } from '../limits';
import { readEvidence } from '../read-evidence';
import { Reading } from '../reading';
import { filesOfSample } from '../testing/sample-files';
import { at, described, on, record } from '../testing/short-states';

const DEFAULTS = { ...LIMITS };
afterEach(() => Object.assign(LIMITS, DEFAULTS));

const OUTPUT = described('1,2,3');
const LOST = 'AAAAAAAAAAAAAAAAAAAAAg';
const id = (letter: string) => letter.repeat(22);
const read = (...texts: string[]) =>
  readEvidence(texts.map((text, index) => ({ name: `${index}.txt`, text })));

/** The directories of each partition, with ids shortened to their letter. */
const directoriesIn = (...texts: string[]) =>
  read(...texts)
    .partitions.map(({ directories }) =>
      directories
        .map(({ broker, directory }) => `${broker}=${directory.replace(/(.)\1{21}/, '$1')}`)
        .join(' '),
    )
    .join('; ');

const registration = (epoch: number, replicas: string, ids: string[], partition = 't-0') =>
  at(
    1,
    `[Broker id=1] Skipped the become-follower state change for ${partition} with topic id Some(x), partition registration PartitionRegistration(replicas=[${replicas}], directories=[${ids.join(', ')}], isr=[1], removingReplicas=[], addingReplicas=[], leader=1, leaderRecoveryState=RECOVERED, leaderEpoch=1, partitionEpoch=${epoch}) and isNew=false since it is already a follower with leader epoch 1.`,
  );
const created = (second: number, broker: number, folder: string) =>
  `${at(second, `Created log for partition t-0 in ${folder} with properties {}`)}\n${at(second, on(broker, 'Log loaded for partition t-0 with initial high watermark 0'))}\n`;

const replica = (partition: string, isFuture = false) => ({
  partition,
  size: 9,
  offsetLag: 0,
  isFuture,
});
const directory = (logDir: string, partitions: object[], error: string | null = null) => ({
  partitions,
  error,
  logDir,
});
const listing = (...ofBrokers: object[][]) => ({
  brokers: ofBrokers.map((logDirs, index) => ({ broker: index + 1, logDirs })),
  version: 1,
});
const LISTING = listing(
  [directory('/a', [replica('u-0'), replica('t-0')]), directory('/b', [replica('t-0', true)])],
  [directory('/a', []), directory('C:\\{b}', [replica('t-0')])],
);
const PREAMBLE =
  'Querying brokers for log directories information\nReceived log directory information from brokers 1,2\n';
const OLD_KEYS = 'version brokers broker logDirs logDir error partitions partition size isFuture';

test.each([
  ['as printed', JSON.stringify(LISTING)],
  ['in the order of older versions', JSON.stringify(LISTING, OLD_KEYS.split(' '))],
  ['indented', JSON.stringify(LISTING, null, 2)],
])('reads kafka-log-dirs %s without a doubt, and without future replicas', (_, json) => {
  const text = `${PREAMBLE}${json}\n`;
  const command = '$ kafka-log-dirs.sh --bootstrap-server b:9092 --describe\n';
  for (const texts of [
    [text, OUTPUT],
    [OUTPUT + text],
    [text + OUTPUT],
    [OUTPUT + command + text],
  ]) {
    expect(directoriesIn(...texts)).toBe('1=/a 2=C:\\{b}');
    expect(read(...texts)).toMatchObject({ doubts: [], damaged: [] });
  }
  expect(read(OUTPUT, text).unrecognisedSample.filter((line) => line.text !== '{')).toEqual([]);
});

test.each([
  ['is cut off', JSON.stringify(LISTING).slice(0, 150)],
  ['has a remark', `${JSON.stringify(LISTING)} and then broker 2 went down`],
])('kafka-log-dirs output that %s is a doubt', (_, json) => {
  expect(read(OUTPUT, `${PREAMBLE}${json}\n`).doubts).toMatchObject([{ kind: 'unknownLine' }]);
});

test.each([0, 2])('reads a failed directory as a doubt, with an indentation of %i', (indent) => {
  const failed = listing([directory('/a', [])], [directory('/b', [], 'KafkaStorageException')]);
  expect(read(OUTPUT, `${PREAMBLE}${JSON.stringify(failed, null, indent)}\n`)).toMatchObject({
    doubts: [{ kind: 'failedDirectory' }],
    failedDirectories: [{ broker: 2, directory: '/b' }],
  });
});

test('reads kafka-log-dirs on a line of any length', () => {
  Object.assign(LIMITS, { lineCharacters: 70_000 });
  const others = Array.from({ length: 1500 }, (_, index) => replica(`u-${index}`));
  const logDirs = [directory('/a', others), directory('/b', [replica('t-0'), ...others])];
  const text = JSON.stringify(listing(logDirs, logDirs));
  expect(directoriesIn(OUTPUT, text)).toBe('1=/b 2=/b');
  expect(read(OUTPUT, text)).toMatchObject({ doubts: [], skipped: [], unrecognisedLines: 0 });
});

test('outputs that disagree leave a directory unknown, whatever a log says', () => {
  const moved = JSON.stringify(listing([directory('/b', [replica('t-0')])]));
  expect(directoriesIn(OUTPUT, created(1, 1, '/a'), moved)).toBe('1=/b');
  expect(directoriesIn(OUTPUT, created(1, 1, '/a'), moved, JSON.stringify(LISTING))).toBe(
    '2=C:\\{b}',
  );
});

test('the latest registration counts, without reserved ids and former replicas', () => {
  const texts = [
    registration(1, '1, 2, 4', [id('a'), id('b'), id('d')]),
    registration(2, '3, 2, 1', [id('c'), LOST, id('e')]),
  ];
  expect([directoriesIn(...texts), directoriesIn(...texts.toReversed())]).toEqual([
    '1=e 3=c',
    '1=e 3=c',
  ]);
});

test('a dump’s change gives directories for the replicas that it does not repeat', () => {
  const key = { topicId: 'x', partitionId: 0 };
  const whole = { ...key, replicas: [2, 1], isr: [1], leader: 1, directories: [id('b'), id('a')] };
  const change = record(8, 'PARTITION_CHANGE', { ...key, directories: [id('b'), id('c')] });
  expect(directoriesIn(record(7, 'PARTITION', whole), change)).toBe('1=c 2=b');
  const snapshot = `Dumping /m/${'8'.padStart(20, '0')}-0000000001.checkpoint\n${record(50, 'PARTITION', whole)}`;
  expect(directoriesIn(snapshot, change)).toBe('1=c 2=b');
});

test.each([
  ['one broker', [created(1, 1, '/a/t-0')], '1=/a'],
  ['an older version', [created(1, 1, '/a')], '1=/a'],
  ['a later file', [created(2, 1, 'C:\\b\\t-0'), created(1, 1, '/a/t-0')], '1=C:\\b'],
  ['two brokers in one file', [created(1, 1, '/a/t-0') + created(1, 2, '/b/t-0')], ''],
  ['no broker', [created(1, 1, '/a/t-0').replace(/\n.*/, '')], ''],
  ['a move', [created(1, 1, '/a/t-0') + created(2, 1, `/b/t-0.${'f'.repeat(32)}-future`)], ''],
])('the paths in the logs of %s', (_, texts, expected) => {
  expect(directoriesIn(OUTPUT, ...texts)).toBe(expected);
});

test('reads the path of a log that a recorded broker loaded', () => {
  const files = filesOfSample('clusters/elr-election')
    .filter(({ name }) => /broker-2.server|describe.txt/.test(name))
    .map(({ text }) => text.replace(/.*Created log.*/g, ''));
  expect(directoriesIn(...files)).toBe('2=/var/lib/kafka/b2');
});

test('a broker has either paths or ids', () => {
  const [first = '', second = ''] = ['t-0', 't-1'].map((name) =>
    registration(1, '1, 2', [id('a'), id('b')], name),
  );
  const listed = JSON.stringify(listing([directory('/a', [replica('t-0')])]));
  expect(directoriesIn(first, created(1, 1, '/a'))).toBe('1=/a 2=b');
  expect(directoriesIn(first, second, created(1, 1, '/a'))).toBe('1=a 2=b; 1=a 2=b');
  expect(directoriesIn(first, second, listed)).toBe('1=/a 2=b; 2=b');
});

test('partitions share their entries, and the empty list', () => {
  const reading = new Reading();
  const lines = ['a-0', 'a-1'].map((name) => registration(1, '1', [id('a')], name));
  reading.addText('log', `${lines.join('\n')}\n${OUTPUT}${described('1', 'u')}`);
  const [first, second, third, fourth] = Array.from(
    reading.wholePartitions(),
    (each) => each.directories,
  );
  expect([first?.length, third?.length]).toEqual([1, 0]);
  expect(first?.[0]).toBe(second?.[0]);
  expect(third).toBe(fourth);
});
