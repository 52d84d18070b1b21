import { describe, expect, test } from 'vitest';
import { readQuery } from '../link-settings';
import type { RowId } from '../result';
import { resultOf, searchRow } from '../search-row';
import type { CheckSettings } from '../settings';
import { findSettings } from './findings';
import { resolveSettings } from './read-settings';

const read = (text: string) => resolveSettings(findSettings(text));
const ids = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const votersOf = (count: number, separator = ',') =>
  ids(count)
    .map((id) => `${id}@kafka${id}:9093`)
    .join(separator);

function compose(nodes: number, voters: number, replicas = nodes): string {
  const service = (id: number) => `  kafka${id}:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_NODE_ID: ${id}
      KAFKA_PROCESS_ROLES: ${id <= voters ? 'broker,controller' : 'broker'}
      KAFKA_CONTROLLER_QUORUM_VOTERS: ${votersOf(voters)}
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${replicas}
`;
  return `services:\n${ids(nodes).map(service).join('')}`;
}

function rowOf(text: string, id: RowId, change: Partial<CheckSettings> = {}) {
  const row = resultOf(searchRow({ ...read(text).settings, ...change }, id));
  return row.verdict === 'not-applicable' ? row.verdict : `${row.verdict}, ${row.writes}`;
}

describe.each([1, 2, 3, 5])('%i voters', (count) => {
  const roles = 'process.roles=broker,controller\n';
  const servers = votersOf(count).replaceAll(/\d@/g, '');
  test.each(
    Object.entries({
      properties: `${roles}controller.quorum.voters=${votersOf(count)}`,
      'a continued property': `${roles}controller.quorum.voters=${votersOf(count, ',\\\n  ')}`,
      'properties below a sentence': `We run this\n${roles}controller.quorum.voters = ${votersOf(count, ', ')}`,
      'a dynamic quorum': `${roles}controller.quorum.bootstrap.servers=${servers}`,
      'a log': `[2025-03-04 10:15:02,123] INFO KafkaConfig values:\n\tcontroller.quorum.bootstrap.servers = []\n\tcontroller.quorum.voters = [${votersOf(count, ', ')}]\n\tprocess.roles = [broker, controller]\n\tzookeeper.connect = null`,
      Compose: compose(count, count),
      'a list of variables': `services:\n  k:\n    image: bitnami/kafka:3.6\n    environment:\n      - KAFKA_CFG_PROCESS_ROLES=controller,broker\n      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=${votersOf(count)}`,
      'docker run': `docker run -e KAFKA_PROCESS_ROLES=broker,controller \\\n -e KAFKA_CONTROLLER_QUORUM_VOTERS=${votersOf(count)} apache/kafka:3.8.0`,
      'node pools': ids(count)
        .map(() => 'kind: KafkaNodePool\nspec:\n  replicas: 1\n  roles: [controller, broker]\n')
        .join('---\n'),
      'Bitnami’s chart': `controller:\n  replicaCount: ${count}\n`,
    }),
  )('are read from %s, with the mode', (_form, text) => {
    const { settings, origins } = read(text);
    expect(settings).toMatchObject({ voters: count, mode: 'kraft', controllers: 'combined' });
    expect([origins.voters, origins.mode, origins.controllers].map(({ kind }) => kind)).toEqual([
      'read',
      'read',
      'read',
    ]);
  });
});

test.each([
  ['voters', 'process.roles=controller\ncontroller.quorum.voters=${VOTERS}'],
  ['voters', 'process.roles=broker,controller'],
  ['mode', 'Kafka version: 3.6.1\nmin.insync.replicas=2'],
  ['mode', `zookeeper.connect=zk:2181\ncontroller.quorum.voters=${votersOf(3)}`],
])('%s is uncertain in %j', (name, text) => {
  expect(read(text).alternatives).toHaveProperty(name);
});

describe('the quorum in a Compose file', () => {
  const safe = { acks: 'all', minIsr: 2 } as const;

  test.each([
    [3, 1, 3, 'no-loss, blocked'],
    [3, 2, 3, 'no-loss, blocked'],
    [3, 3, 3, 'no-loss, paused'],
  ])(
    'one crash, of %i nodes with %i voters and %i replicas: %s',
    (nodes, voters, replicas, expected) => {
      expect(rowOf(compose(nodes, voters, replicas), 'one-crash', safe)).toBe(expected);
    },
  );

  test.each([
    // Two voters elect nobody while one is away, so the leader keeps its log.
    [2, 2, 'no-loss'],
    // A leader that is no voter is replaced.
    [2, 1, 'loss'],
    [3, 2, 'loss'],
    [3, 3, 'loss'],
  ])(
    'an isolated leader with acks=1 and two replicas, of %i nodes with %i voters: %s',
    (nodes, voters, expected) => {
      expect(rowOf(compose(nodes, voters, 2), 'leader-isolated', { acks: '1' })).toMatch(
        new RegExp(`^${expected},`),
      );
    },
  );
});

test.each([
  ['3.6.2', 'process.roles=broker', 'no-loss'],
  ['3.1.0', 'process.roles=broker', 'no-loss'],
  ['3.6.2', 'zookeeper.connect=zk:2181', 'loss'],
  ['3.9.1', 'process.roles=broker', 'loss'],
])('the unclean setting in Kafka %s with %s: %s', (version, mode, verdict) => {
  const text = `Kafka version: ${version}\n${mode}\ndefault.replication.factor=2\nunclean.leader.election.enable=true`;
  expect(rowOf(text, 'lag-then-crashes', { acks: 'all' }).split(',')[0]).toBe(verdict);
});

test.each([
  ['3.6.2', 'read'],
  ['3.9.1', 'uncertain'],
])('in Kafka %s, a broker’s unclean setting without the controllers’ is %s', (version, kind) => {
  const text = `Kafka version: ${version}\nprocess.roles=broker\nunclean.leader.election.enable=true`;
  expect(read(text).origins.unclean.kind).toBe(kind);
});

test.each([
  ['kafka=3.6&unclean=true', { mode: 'zookeeper' }, { mode: ['kraft'] }],
  ['kafka=3.6&unclean=true&mode=kraft', { mode: 'kraft' }, {}],
  ['kafka=3.6&unclean=true&controllers=combined', { mode: 'kraft', voters: 3 }, {}],
  ['kafka=2.8&unclean=true', { mode: 'zookeeper' }, {}],
  ['replicas=2&controllers=combined', { voters: 2 }, {}],
])('the link %s has its mode and voters', (query, settings, alternatives) => {
  expect(readQuery(query).settings).toMatchObject(settings);
  expect(readQuery(query).alternatives).toEqual(alternatives);
});
