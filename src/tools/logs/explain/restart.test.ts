import { expect, test } from 'vitest';
import type { Evidence, OutputOrder } from '../evidence';
import { neutralNames, readIncident, writeIncident } from '../incident/incident-file';
import { readEvidence } from '../read-evidence';
import { filesOfSample, SAMPLE_NAMES } from '../testing/sample-files';
import { at, described, row, shrinking, updated } from '../testing/short-states';
import { besideDoubts } from './doubts';
import { explainPartition } from './explain';
import { rankPartitions } from './overview';
import { adviseRestart } from '../testing/cluster-of';
import { safeToRestart } from './restart';

const HEALTHY = described('1,2,3');
const OTHER = described('1,2,3', 'u');
const [EARLY, LATE] = ['2025-03-04 10:00:00\n', '2025-03-04 11:00:00\n'];
const log = (message: string) => `${at(5, message)}\n`;
const FENCED = log('[QuorumController id=9] Fencing broker 3 because its session has timed out.');
const CONFIG =
  'All configs for topic t are:\n  min.insync.replicas=2 sensitive=false synonyms={}\n';
const KCAT =
  'Metadata for all topics (from broker 1: a/1):\n 1 topics:\n  topic "t" with 1 partitions:\n    partition 0, leader 1, replicas: 1,2,3, isrs: 1,2,3\n';
const IDS = [{ id: 1 }, { id: 2 }, { id: 3 }];
const METADATA = {
  query: { topic: '*' },
  brokers: IDS,
  topics: [{ topic: 't', partitions: [{ partition: 0, leader: 1, replicas: IDS, isrs: IDS }] }],
};

const read = (texts: string[], order?: OutputOrder) =>
  readEvidence(
    texts.map((text, index) => ({ name: `${index}`, text })),
    order,
  );
const safe = (evidence: Evidence) => safeToRestart(adviseRestart(evidence));
const opened = (text: string) => readIncident({ text, name: null });
const shared = (evidence: Evidence) =>
  opened(writeIncident([...evidence.partitions, ...evidence.statelessPartitions], evidence));

test.each(
  Object.entries({
    'a complete output': [HEALTHY + OTHER.trimEnd()],
    'its command and prose': [`$ kafka-topics.sh --describe\n${HEALTHY}3 brokers, is that fine?`],
    'an empty filtered output above it': [
      `kafka-topics --describe --unavailable-partitions\nkafka-topics --describe\n${HEALTHY}`,
    ],
    'outputs that agree': [HEALTHY, KCAT, HEALTHY],
    'a file for each topic': [HEALTHY, OTHER],
    'a later date in an earlier file': [LATE + HEALTHY, EARLY + described('1')],
    'an outage long before it': [FENCED, LATE + HEALTHY],
    'a filtered output before it': [`${EARLY}${row(1, '1')}\n${LATE}${HEALTHY}`],
    'kcat with the setting': [KCAT, CONFIG],
    'kcat’s JSON': [JSON.stringify(METADATA), CONFIG],
    'kcat’s indented JSON': [JSON.stringify(METADATA, null, 2), CONFIG],
  }),
)('says yes for %s', (_, texts) => {
  expect([safe(read(texts)), safe(shared(read(texts)))]).toEqual([
    [1, 2, 3],
    [1, 2, 3],
  ]);
});

test.each(
  Object.entries({
    'a fencing below an output': [HEALTHY + FENCED],
    'a fencing in another file': [FENCED, HEALTHY],
    'a fencing just above an output': [FENCED + HEALTHY],
    'a fencing without a time': [
      `${LATE}${HEALTHY}`,
      'Fencing broker 3 because its session has timed out.',
    ],
    'a later shutdown': [EARLY + HEALTHY + log('[KafkaServer id=2] Starting controlled shutdown')],
    'a later start': [EARLY + HEALTHY + log('[KafkaServer id=2] started')],
    'a later disk failure': [
      EARLY + HEALTHY + log('[ReplicaManager broker=2] Stopping serving replicas in dir /d'),
    ],
    'a later proposal': [EARLY + HEALTHY + log(shrinking(1, '1,2,3', '1,2'))],
    'a later shrink': [EARLY + HEALTHY + log(updated(1, '1,2', 4))],
    'a partition that only a log has': [OTHER, log(updated(1, '1,2,3', 4))],
    'rows without a header': [row(1, '1,2'), CONFIG],
    'a header without rows': [HEALTHY + OTHER.slice(0, OTHER.indexOf('\n'))],
    'a filter on a continued line': [`kafka-topics.sh --describe \\\n  --topic t\n${HEALTHY}`],
    'a pipe': [`kafka-topics.sh --describe | head -2\n${HEALTHY}`],
    'an ellipsis': [`${HEALTHY}...`],
    'a tool that failed': [`${HEALTHY}Error while executing topic command : Timed out`],
    'a later output of fewer topics': [EARLY + HEALTHY + OTHER + LATE + described('1,2')],
    'an ISR without its leader': [described('2,3')],
    'kcat without some topics': [KCAT.replace('1 topics', '2 topics'), CONFIG],
    'kcat for one topic': [KCAT.replace('all topics', 't'), CONFIG],
    'kcat’s JSON without its end': [JSON.stringify(METADATA).slice(0, -4), CONFIG],
    'an ISR member that kcat does not list': [
      JSON.stringify({ ...METADATA, brokers: IDS.slice(0, 2) }),
      CONFIG,
    ],
    'outputs that disagree': [described('1'), HEALTHY],
    'an output that only follows an older log line': [log('x') + described('1'), LATE + HEALTHY],
  }),
)('says what is missing, and no yes, for %s', (_, texts) => {
  for (const evidence of [read(texts), shared(read(texts))]) {
    expect(safe(evidence)).toEqual([]);
    expect(adviseRestart(evidence)?.doubts.length).toBeGreaterThan(0);
    expect(adviseRestart(evidence)?.remedy).toContain('--describe');
  }
});

test('a partition is not healthy after an outage that its output does not reflect', () => {
  expect(rankPartitions(read([HEALTHY + FENCED]))).toMatchObject([{ health: 'unknown' }]);
});

test('the user’s order decides between outputs, but not against their dates', () => {
  const texts = [HEALTHY, described('1,2')];
  expect([safe(read(texts)), safe(read(texts, [1])), safe(read(texts, [0]))]).toEqual([
    [3],
    [3],
    [1, 2, 3],
  ]);
  expect(read(texts, [0]).partitions[0]?.states).toMatchObject([
    { isr: [1, 2] },
    { orderUnknown: false },
  ]);
  expect(safe(read([LATE + described('1'), EARLY + HEALTHY], 'asGiven'))).toEqual([]);
});

test('an incident gains no yes by lacking partitions or its list of doubts', () => {
  const evidence = read([HEALTHY + described('1', 'u')]);
  const text = writeIncident(evidence.partitions.slice(0, 1), evidence);
  expect(safe(opened(text))).toEqual([]);
  expect(
    safe(opened(JSON.stringify({ ...(JSON.parse(text) as object), doubts: undefined }))),
  ).toEqual([]);
});

test('a doubt does not give away a topic’s name', () => {
  const evidence = read([
    `${described('1', 'secret').replace('Count: 1', 'Count: 2')}Topic: secret2 PartitionCount: 1`,
  ]);
  expect(
    writeIncident(evidence.partitions, evidence, neutralNames(evidence.partitions)),
  ).not.toContain('secret');
});

test('of the samples, only those with a line that is cut off are called damaged', () => {
  const damaged = SAMPLE_NAMES.flatMap((name) => readEvidence(filesOfSample(name)).damaged);
  expect(damaged.map(({ first }) => `${first.file}:${first.line}`)).toEqual([
    'pasted/mixed-question:15',
  ]);
});

test('a later change of the cluster’s minimum ISR leaves no yes', () => {
  const raised = log('Updating cluster configuration : min.insync.replicas -> 3');
  expect(safe(read([EARLY + HEALTHY + raised]))).toEqual([]);
});

test('two tools that list the replicas differently prove no reassignment', () => {
  const { partitions } = read([HEALTHY + KCAT.replace('replicas: 1,2,3', 'replicas: 3,2,1')]);
  expect(partitions).toMatchObject([{ facts: [], rivalOutputs: [{ replicas: [1, 2, 3] }] }]);
});

test('a summary beside advice in doubt is not green, and does not repeat the doubt', () => {
  const tonesFor = (text: string) => {
    const evidence = readEvidence(text);
    const findings = evidence.partitions.flatMap(
      (each) => explainPartition(each, evidence).summary,
    );
    return besideDoubts(findings, adviseRestart(evidence)?.doubts).map(({ tone }) => tone);
  };
  expect(tonesFor(HEALTHY + OTHER)).toEqual(['good', 'good']);
  const disagreeing = HEALTHY + OTHER + HEALTHY.replace('Leader: 1', 'Leader: 2') + OTHER;
  expect(new Set(tonesFor(disagreeing))).toEqual(new Set(['neutral']));
});
