/** Runs that once had a false or missing sentence, and further runs so that every type of statement occurs. */
import { readAs } from '#documents/files/read-file';
import { keysOfPartitions } from '#sim/models/kafka/topics/key-partition';
import type { Run } from '../runs';

const wait = (ms: number) => ({ type: 'advanceClock', ms });
const until = (kind: string, broker?: number) => ({ type: 'runUntil', until: { kind, broker } });
const on = (type: string, node: number | string, more = {}) => ({ type, node, ...more });
const shutDown = (broker: number) => [{ type: 'shutdown', broker }, until('shutdown', broker)];
const restart = (broker: number) => [
  ...shutDown(broker),
  on('start', broker),
  until('isrExpand', broker),
];
const produce = (value: string, more = {}) => ({
  type: 'produce',
  acks: 'all',
  values: [value],
  ...more,
});
const producing = (config: object, more = {}) => ({
  producers: [{ client: 'p', intervalMs: 2_000, config, ...more }],
});

function runOf(config: object, ...commands: object[]): Run {
  return readAs('run', { text: JSON.stringify({ config, commands }), name: null });
}

export const INCIDENTS: Record<string, () => Run> = {
  'a deposed leader truncates a record that was never acknowledged': () =>
    runOf(
      {},
      on('disconnect', 1),
      produce('a'),
      wait(15_000),
      produce('b', { broker: 2 }),
      wait(1_000),
      on('reconnect', 1),
      wait(15_000),
    ),
  'a retry without idempotence makes a duplicate': () =>
    runOf(
      { clients: producing({ 'enable.idempotence': false, 'request.timeout.ms': 2_000 }) },
      ...[wait(1_000), on('pause', 3), wait(6_000), on('resume', 3), wait(5_000)],
    ),
  'a consumer reads from a paused follower': () =>
    runOf(
      {
        kafka: { zones: ['a', 'b', 'c'], rackAwareReplicaSelector: true },
        clients: {
          ...producing({}),
          consumers: [{ client: 'c', polling: true, config: { 'client.rack': 'c' } }],
        },
      },
      ...[wait(5_000), on('pause', 3), wait(25_000)],
    ),
  'a reassignment removes the leader': () =>
    runOf({}, { type: 'reassign', replicas: [2, 3] }, wait(5_000)),
  'a write reaches a leader that does not know of its election': () =>
    runOf(
      {},
      { type: 'setLink', from: 'controller', to: 2, state: 'held' },
      ...[{ type: 'shutdown', broker: 1 }, wait(1_000), produce('a', { broker: 2 }), wait(1_000)],
    ),
  'a follower misses an election, and then the new leader crashes': () =>
    runOf(
      {},
      { type: 'setLink', from: 'controller', to: 3, state: 'held' },
      ...[{ type: 'shutdown', broker: 1 }, wait(1_000), produce('a', { broker: 2 }), wait(4_000)],
      ...[on('crash', 2), wait(1_000)],
    ),
  'a follower’s fetcher drops the partition': () =>
    runOf({}, { type: 'failFetcherPartition', broker: 2 }, produce('a'), wait(50_000)),
  'a follower restarts': () => runOf({}, ...restart(2)),
  'the leader restarts at once': () => runOf({}, on('crash', 1), on('start', 1), wait(15_000)),
  'two combined controllers crash after a restart': () =>
    runOf(
      { kafka: { voters: [{ broker: 1 }, { broker: 2 }, { broker: 3 }] } },
      ...restart(1),
      ...[on('crash', 1), on('crash', 3), wait(1_000)],
      ...[produce('a'), wait(40_000), produce('b'), wait(35_000)],
    ),
  'the leader crashes while one follower has the record': () =>
    runOf(
      {},
      ...[on('disconnect', 3, { peer: 1 }), produce('a'), until('append', 2)],
      ...[
        on('disconnect', 2, { peer: 1 }),
        wait(100),
        on('crash', 1),
        until('election'),
        wait(1_000),
      ],
    ),
  'a follower returns behind the log start offset': () =>
    runOf(
      { minInsyncReplicas: 1 },
      ...shutDown(2),
      ...['a', 'b', 'c'].flatMap((value) => [produce(value), until('acknowledgement')]),
      ...[
        { type: 'deleteRecords', before: 2 },
        wait(10_000),
        on('start', 2),
        until('isrExpand', 2),
      ],
    ),
  'a read comes before the commit': () =>
    runOf({}, on('pause', 3), produce('a'), wait(100), { type: 'read' }, wait(100)),
  'the leader waits for a follower outside the ISR': () =>
    runOf(
      { minInsyncReplicas: 1, clients: producing({ acks: '1' }) },
      ...[wait(5_000), on('disconnect', 1), wait(17_156), on('reconnect', 1), wait(441)],
      ...[on('disconnect', 2, { peer: 1 }), wait(8_000)],
    ),
  'the controller’s pause outlasts every session': () =>
    runOf(
      { clients: producing({}) },
      ...[
        wait(5_000),
        on('pause', 'controller'),
        wait(20_000),
        on('resume', 'controller'),
        wait(1_000),
      ],
    ),
  'a fault overtakes a repair in the same ms': () =>
    runOf(
      { clients: producing({}) },
      wait(5_000),
      on('disconnect', 1),
      wait(3_000),
      on('reconnect', 1),
      on('crash', 1),
    ),
  'writes time out below min.insync.replicas': () =>
    runOf(
      {
        minInsyncReplicas: 2,
        clients: producing({ 'request.timeout.ms': 20_000, 'delivery.timeout.ms': 25_000 }),
      },
      ...[on('crash', 2), on('crash', 3), produce('x', { timeoutMs: 15_000 }), wait(35_000)],
    ),
  'an operator’s unclean election stops a consumer': () =>
    runOf(
      {
        minInsyncReplicas: 1,
        clients: {
          consumers: [{ client: 'c', polling: true, config: { 'auto.offset.reset': 'none' } }],
        },
      },
      ...[{ type: 'seek', client: 'c', offset: 0 }, on('crash', 2), on('crash', 3), wait(12_000)],
      ...[produce('a'), wait(1_000), on('crash', 1), on('start', 2), wait(12_000)],
      ...[{ type: 'electLeader', election: 'unclean' }, wait(1_000), produce('b'), wait(8_000)],
    ),
  'a request waits behind one for another partition': () =>
    runOf(
      {
        brokers: [1, 2, 3],
        kafka: {
          topics: [
            {
              name: 't',
              replicas: [
                [1, 2],
                [1, 3],
              ],
              minInsyncReplicas: 1,
            },
          ],
        },
        clients: producing({}, { intervalMs: 500, keys: keysOfPartitions(2) }),
      },
      ...[wait(2_000), on('disconnect', 2, { peer: 1 }), wait(8_000)],
    ),
  'three producers write to a deposed leader': () =>
    runOf(
      {
        clients: {
          producers: ['0', '1', 'all'].map((acks) => ({
            client: `p${acks}`,
            intervalMs: 4_000,
            config: { acks },
          })),
        },
      },
      ...[wait(5_000), on('disconnect', 1), wait(45_000), on('reconnect', 1), wait(5_000)],
    ),
  'the restart that brings a log directory back pauses another topic': () =>
    runOf(
      {
        kafka: {
          logDirs: [2, 2, 2],
          secondLogDir: { 1: ['orders-0'] },
          topics: [
            { name: 'orders', replicas: [[1, 2, 3]] },
            { name: 'audit', replicas: [[1, 2]] },
          ],
        },
        clients: producing({}, { topic: 'audit' }),
      },
      ...[
        { type: 'failLogDir', broker: 1, dir: 1 },
        wait(12_000),
        { type: 'repairLogDir', broker: 1, dir: 1 },
      ],
      ...[{ type: 'shutdown', broker: 1 }, wait(3_000), on('start', 1), wait(15_000)],
    ),
  'MiniKafka waits for a follower that has left the ISR': () =>
    readAs('run', {
      text: JSON.stringify({
        modelId: 'minikafka',
        commands: [
          produce('a'),
          { type: 'fetchFollowers', only: [2] },
          wait(11_000),
          { type: 'refreshIsr' },
        ],
      }),
      name: null,
    }),
  'every broker crashes, and the first to return is no longer eligible': () =>
    runOf(
      {},
      ...[3, 2, 1].flatMap((id) => [on('crash', id), wait(10_000)]),
      on('start', 2),
      wait(5_000),
      { type: 'unregisterBroker', broker: 3 },
      wait(1_000),
    ),
  'MiniKafka rejects a promotion': () =>
    readAs('run', {
      text: JSON.stringify({
        modelId: 'minikafka',
        commands: [
          { type: 'removeFromIsr', broker: 3 },
          { type: 'promote', broker: 3 },
          produce('a'),
          wait(11_000),
          { type: 'refreshIsr' },
        ],
      }),
      name: null,
    }),
  'an operator asks a controller that is down': () =>
    runOf({}, on('crash', 'controller'), { type: 'electLeader', election: 'unclean' }, wait(1_000)),
  'a follower with a slow disk flaps': () =>
    runOf(
      { replicaLagTimeMaxMs: 10_000, clients: producing({}, { intervalMs: 30_000 }) },
      { type: 'slowLogDir', broker: 3, delayMs: 20_000 },
      wait(100_000),
    ),
};
