import { describe, expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { at, factsIn, leads, on, row, shrinking, statesIn } from '../testing/short-states';

const OLD = 'Partition [t,0] on broker 1: ';
const SIZE =
  'org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR';
const INSUFFICIENT = 'is insufficient to satisfy the min.isr requirement of 2 for partition t-0';
const CHANGED =
  '[Controller id=3 epoch=6] Changed partition t-0 from OfflinePartition to OnlinePartition with state';
const REGISTRATION =
  'PartitionRegistration(replicas=[1, 2, 3], directories=[a, b, c], isr=[2, 1], removingReplicas=[], addingReplicas=[], elr=[3], lastKnownElr=[], leader=1, leaderRecoveryState=RECOVERED, leaderEpoch=4, partitionEpoch=8)';
const PARTITION_STATE =
  "LeaderAndIsrPartitionState(topicName='t', partitionIndex=0, controllerEpoch=-1, leader=1, leaderEpoch=4, isr=[1, 2], partitionEpoch=8, replicas=[1, 2, 3]";

/** Each line ends with the last value that its form needs, so that any shorter beginning lacks one. */
const FORMS: [string, string][] = [
  ['Topic: t Partition: 0 Leader: none Replicas: 1,2 Isr:', '-1/?/'],
  [`${OLD}Shrinking ISR for partition [t,0] from 2,1 to 1`, '1/?/1,2 1/?/1'],
  [`${OLD}Shrinking ISR from 2,1 to 1`, '1/?/1,2 1/?/1'],
  [on(1, 'Shrinking ISR from 2,1 to 1'), '1/?/1,2 1/?/1'],
  [on(1, 'ISR updated to [1,2] and zkVersion updated to [8]'), '1/?/1,2'],
  [on(1, 'ISR updated from AlterIsr to 1,2 and version updated to [8]'), '1/?/1,2'],
  [on(1, 'ISR updated to 1,2 and version updated to [8]'), '1/?/1,2'],
  [on(1, 'ISR updated to 1,2 and version updated to 8'), '1/?/1,2'],
  [on(0, 'ISR updated to 1001,0,20  and version updated to 8'), '0/?/0,20,1001'],
  [on(1, 'ISR updated to 1 (under-min-isr) and version updated to 8'), '1/?/1'],
  [`${SIZE} Set(2, 1) ${INSUFFICIENT}`, '?/?/1,2'],
  [`${SIZE} HashSet(2) ${INSUFFICIENT}`, '?/?/2'],
  [`${SIZE} : 1 ${INSUFFICIENT}, live replica(s) broker.id are : Set(2)`, '?/?/2'],
  [`${OLD}t-0 starts at Leader Epoch 4 from offset 9`, '1/4/?'],
  [
    '[Broker id=1] Leader t-0 starts at leader epoch 4 from offset 90 with high watermark 88 ISR [1,2]',
    '1/4/1,2',
  ],
  [
    '[Broker id=1] Leader t-0 with topic id None starts at leader epoch 4 from offset 90 with partition epoch 7, high watermark 88, ISR [1,2]',
    '1/4/1,2',
  ],
  [
    '[Broker id=2] Follower t-0 starts at leader epoch 4 from offset 90 with high watermark 8',
    '?/4/?',
  ],
  [
    '[Broker id=2] Follower t-0 starts at leader epoch 4 from offset 90 with partition epoch 7 and high watermark 88. Current leader is -1',
    '-1/4/?',
  ],
  [
    `[Broker id=2] Skipped the become-follower state change for t-0 with topic id Some(a) and partition state ${PARTITION_STATE}`,
    '1/4/1,2',
  ],
  [
    `[Broker id=1] Skipped the become-leader state change for t-0 with topic id Some(a), partition registration ${REGISTRATION}`,
    '1/4/1,2',
  ],
  [`${CHANGED} LeaderAndIsr(leader=2, leaderEpoch=5, isr=List(2, 3), zkVersion=8)`, '2/5/2,3'],
  [
    `${CHANGED} LeaderAndIsr(leader=2, leaderEpoch=5, isr=List(2), leaderRecoveryState=RECOVERING, partitionEpoch=8)`,
    '2/5/2',
  ],
  [
    `${CHANGED} LeaderAndIsr(leader=2, leaderEpoch=5, isrWithBrokerEpoch=List(BrokerState(brokerId=3, brokerEpoch=-1), BrokerState(brokerId=2, brokerEpoch=-1)), leaderRecoveryState=RECOVERED, partitionEpoch=8)`,
    '2/5/2,3',
  ],
  [
    '[Broker id=1] Cached leader info PartitionState(controllerEpoch=1, leader=-1, leaderEpoch=5, isr=[], zkVersion=8, replicas=[1, 2], offlineReplicas=[1]) for partition t-0',
    '-1/5/',
  ],
  [
    'Broker 1 cached leader info (LeaderAndIsrInfo:(Leader:2,ISR:2,3,LeaderEpoch:5,ControllerEpoch:1),ReplicationFactor:3),AllReplicas:1,2,3) for partition [t,0]',
    '2/5/2,3',
  ],
  [
    'Broker 1 cached leader info (LeaderAndIsrInfo:(Leader:-1,ISR:,LeaderEpoch:5,ControllerEpoch:1),ReplicationFactor:1),AllReplicas:1) for partition t-0',
    '-1/5/',
  ],
  [
    '[Controller 9] UNCLEAN partition change for t-0 with topic ID a: isr: [] -> [3], leader: -1 -> 3, leaderEpoch: 4 -> 5, partitionEpoch: 8 -> 9',
    '-1/4/ 3/5/3',
  ],
  [
    `[QuorumController id=9] Replayed PartitionRecord for new partition t-0 with topic ID a and ${REGISTRATION}`,
    '1/4/1,2',
  ],
  ['Kafka(a/b): t/0 will be under-replicated (ISR={2,1}, replicas=[1,2,3]', '?/?/1,2'],
];

describe.each(FORMS)('%s', (line, states) => {
  test('gives its states, bare and in a log', () => {
    expect(statesIn(line)).toBe(`t-0: ${states}`);
    expect(statesIn(at(1, line))).toBe(`t-0: ${states}`);
  });

  test('gives nothing if it is cut off', () => {
    const beginnings = Array.from({ length: line.length }, (_, end) => line.slice(0, end));
    expect(statesIn(...beginnings)).toBe('');
  });
});

test.each([
  [`${OLD}Expanding ISR for partition t-0 from 1 to 1,2`, 't-0: 1/?/1 1/?/1,2'],
  [
    on(
      1,
      't-0 starts at leader epoch 4 from offset 90 with high watermark 88. Previous leader epoch was 3.',
    ),
    't-0: 1/4/?',
  ],
  [leads(1, 4, 7, '1').replaceAll('t-0', 'a.b-1-_c-2-10'), 'a.b-1-_c-2-10: 1/4/1'],
  [`${row(1, '2,1')}\tMarkedForDeletion: true`, 't-0: 1/?/1,2'],
  [`${row(1, '')}\tOffline: 2\tLiveObservers: 3`, 't-0: 1/?/'],
  [`${row(1, '1')} ${row(2, '2').replace('n: 0', 'n: 1')}`, 't-0: 1/?/1; t-1: 2/?/2'],
  [row(1, '1,2').replaceAll('\t', '\xa0 '), 't-0: 1/?/1,2'],
  [`I get \`${row(1, '1,2').trim()}\`, why?`, 't-0: 1/?/1,2'],
])('reads %s', (line, states) => {
  expect(statesIn(line)).toBe(states);
});

test.each([
  row(1, '1,'),
  row(1, '1,2…'),
  on(1, 'Shrinking ISR from 1,2,3 to 1,'),
  '    partition 0, leader 1, replicas: 1,2, isrs: 1',
  'Number of insync replicas for partition [t,0] is [1], below required minimum [2]',
  '[Producer clientId=p] Got error produce response on topic-partition t-0, retrying. Error: NOT_ENOUGH_REPLICAS',
  '[Broker id=1] Cached leader info PartitionState(controllerEpoch=1, leader=-2, leaderEpoch=0, isr=[1], zkVersion=0, replicas=[1], offlineReplicas=[]) for partition t-0',
  '[RaftManager id=1] Completed transition to Leader(localId=1, epoch=4, epochStartOffset=9)',
  '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}',
  '| offset: 0 CreateTime: 1 LeaderChange: {"version":0,"leaderId":100}',
])('finds no state in %s', (line) => {
  expect(statesIn(line)).toBe('');
});

test('reads the lists and marks of a state', () => {
  const [first, second] = readEvidence(
    [
      `${row(1, '1,2')}\tAdding Replicas: 3\tRemoving Replicas: 1\tElr: N/A\tLastKnownElr: \tOffline: 2\tObservers: 4\tLiveObservers: 5`,
      leads(2, 4, 7, '2').replace('[] .', '[] (under-min-isr).'),
    ].join('\n'),
  ).partitions.flatMap(({ states }) => states);
  expect(first).toMatchObject({
    addingReplicas: [3],
    removingReplicas: [1],
    elr: null,
    lastKnownElr: [],
    offlineReplicas: [2],
    observers: [4],
  });
  expect(second).toMatchObject({
    partitionEpoch: 7,
    highWatermark: 88,
    underMinIsr: true,
    offsets: [{ broker: 2, endOffset: 90, highWatermark: 88 }],
    lines: [{ file: 'text', line: 2, form: 'leaderStarts', writer: 2 }],
  });
});

describe('facts', () => {
  const FETCHER = '[ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating';
  const follower = { broker: 2, leader: 1 };

  test.each([
    ['Truncating log t-0 to offset 5.', { outcome: 'attempted', broker: null }],
    ['[Log partition=t-0, dir=/d] Truncating to offset 5', { outcome: 'removed', broker: null }],
    [
      '[UnifiedLog partition=t-0, dir=/d] Truncating to 5 has no effect as the largest offset in the log is 4',
      { outcome: 'noEffect' },
    ],
    [`${FETCHER} partition t-0 to local high watermark 5`, { outcome: 'attempted', ...follower }],
    [
      `${FETCHER} partition t-0 with TruncationState(offset=5, completed=true) due to local high watermark 5`,
      { outcome: 'attempted', ...follower },
    ],
    [
      `${FETCHER} t-0 to offset 5 below high watermark 8`,
      { outcome: 'belowHighWatermark', highWatermark: 8 },
    ],
  ])('%s', (line, fact) => {
    expect(factsIn(line)).toMatchObject([
      { kind: 'truncation', offset: 5, afterState: -1, ...fact },
    ]);
  });

  test('a rejected proposal is no state, and answers the proposal', () => {
    const lines = [
      shrinking(1, '1,3', '1'),
      on(
        1,
        'Failed to alter partition to PendingShrinkIsr(outOfSyncReplicaIds=Set(3), sentLeaderAndIsr=LeaderAndIsr(leader=1, leaderEpoch=4, isr=List(1), leaderRecoveryState=RECOVERED, partitionEpoch=8)) since the controller rejected the request with OPERATION_NOT_ATTEMPTED.',
      ),
    ];
    expect(statesIn(...lines)).toBe('t-0: 1/?/1,3');
    expect(factsIn(...lines)).toMatchObject([
      {
        kind: 'proposal',
        answer: 'rejected',
        highWatermark: 5,
        endOffset: 9,
        outOfSync: [{ broker: 3, endOffset: 5, lastCaughtUpTime: null }],
      },
      { kind: 'rejectedProposal', change: 'shrink', isr: [1], error: 'OPERATION_NOT_ATTEMPTED' },
    ]);
  });

  test('a rejected write names its broker only on the same line or the one above', () => {
    const error = '[ReplicaManager broker=2] Error processing append operation on partition t-0';
    const exception = `${SIZE} Set(2) ${INSUFFICIENT}`;
    expect(statesIn(`${error} ${exception}`)).toBe('t-0: 2/?/2');
    expect(statesIn(error, '...', exception)).toBe('t-0: ?/?/2');
    expect(factsIn(at(1, error), exception, at(9, error), exception)).toMatchObject([
      {
        broker: 2,
        isrSize: 1,
        minIsr: 2,
        lineCount: 2,
        lastTime: Date.UTC(2025, 2, 4, 10, 15, 9, 123),
      },
    ]);
  });

  test('a failed election keeps its strategy', () => {
    expect(
      factsIn('Failed to elect leader for partition t-0 under strategy Offline(false)'),
    ).toMatchObject([{ kind: 'failedElection', strategy: 'Offline(false)' }]);
  });
});

describe('brokers', () => {
  const eventsIn = (...lines: string[]) =>
    readEvidence(lines.join('\n')).brokerEvents.map(({ kind, broker }) => `${kind} ${broker}`);

  test.each([
    ['[Controller 9] Fencing broker 1 because its session has timed out.', 'fenced 1'],
    ['Fencing broker 1 at epoch 26 because its session has timed out.', 'fenced 1'],
    ['The request from broker 1 to unfence has been granted because', 'unfenced 1'],
    [
      'Unfenced broker 1 has requested and been granted an immediate shutdown.',
      'controlledShutdown 1',
    ],
    [
      'Unfenced broker 1 has requested and been granted a controlled shutdown.',
      'controlledShutdown 1',
    ],
    ['[Controller id=0] Broker failure callback for 1,2', 'zkSessionLost 1,zkSessionLost 2'],
    ['[Controller id=0] Shutting down broker 1', 'controlledShutdown 1'],
    ['[KafkaServer id=1] started', 'registered 1'],
    ['[Kafka Server 1], shut down completed', 'stopped 1'],
    ['Registering a new incarnation of broker 1. Previous', 'restarted 1'],
  ])('%s', (line, events) => {
    expect(eventsIn(at(1, line)).join()).toBe(events);
  });

  test('merges reports of one event, but not two events with a recovery between them', () => {
    const fenced = 'Fencing broker 1 because its session has timed out.';
    const unfenced = 'The request from broker 1 to unfence has been granted';
    expect(eventsIn(at(1, fenced), at(2, fenced), at(3, unfenced), at(4, fenced))).toEqual([
      'fenced 1',
      'unfenced 1',
      'fenced 1',
    ]);
  });

  test('takes kcat’s list of live brokers only if it is complete', () => {
    const list = [' 2 brokers:', '  broker 3 at c:9092 (controller)', '  broker 1 at a:9092'];
    expect(readEvidence(list.join('\n')).liveBrokers).toMatchObject([{ brokers: [1, 3] }]);
    expect(readEvidence(list.slice(0, 2).join('\n')).liveBrokers).toEqual([]);
  });
});
