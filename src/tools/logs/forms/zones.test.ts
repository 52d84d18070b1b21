import { describe, expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { at, described, record } from '../testing/short-states';

const named = (texts: readonly string[]) => texts.map((text, id) => ({ name: `${id}.txt`, text }));
const zonesIn = (...texts: string[]) =>
  readEvidence(named(texts))
    .zones.map(({ broker, zone }) => `${broker}=${zone}`)
    .join(' ');

const replayed = (broker: number, epoch: number, rack: string) =>
  at(
    1,
    `[QuorumController id=100] Replayed initial RegisterBrokerRecord for broker ${broker}: RegisterBrokerRecord(brokerId=${broker}, isMigratingZkBroker=false, incarnationId=UrKljwe1TUm6wEDUXh3ZdQ, brokerEpoch=${epoch}, endPoints=[BrokerEndpoint(name='PLAINTEXT', host='b', port=9092, securityProtocol=0)], features=[], rack=${rack}, fenced=true, inControlledShutdown=false, logDirs=[])`,
  );
const config = (id: number, rack: string, roles = 'broker') =>
  `[2025-03-04 10:15:01,123] INFO KafkaConfig values: \n\tbroker.id = ${id}\n\tbroker.id.generation.enable = true\n\tbroker.rack = ${rack}\n\tnode.id = ${id}\n\tprocess.roles = [${roles}]\n (kafka.server.KafkaConfig)\n`;
const allConfigs = (id: number, rack: string) =>
  `All configs for broker ${id} are:\n  log.cleaner.threads=1 sensitive=false synonyms={DEFAULT_CONFIG:log.cleaner.threads=1}\n  broker.rack=${rack} sensitive=false synonyms={STATIC_BROKER_CONFIG:broker.rack=${rack}}\n  process.roles=broker sensitive=false synonyms={}\n  broker.id.generation.enable=true sensitive=false synonyms={}\n  ssl.key.password=null sensitive=true synonyms={}\n`;
const apiVersions = (id: number, rest: string) =>
  `b${id}:9092 (id: ${id} rack: ${rest}) -> (\n\tProduce(0): 0 to 11 [usable: 11],\n\tLeaderAndIsr(4): UNSUPPORTED,\n\tUNKNOWN(99): 0\n)\n`;
const endpoints = (state: string) =>
  `ID         HOST PORT       RACK STATE      ENDPOINT_TYPE  \n1          b1   9092       a    unfenced   broker         \n2          b2   9092       b    ${state}   broker         \n3          b3   9092       null unfenced   broker         \n`;
const interleaved = (one: string, other: string) =>
  one
    .split('\n')
    .map((line, index) => `k-1  | ${line}\nk-2  | ${other.split('\n')[index] ?? ''}`)
    .join('\n');

test.each([
  [
    'registrations',
    `${replayed(2, 5, "'b'")}\n${replayed(1, 6, "'a'")}\n${replayed(3, 7, 'null')}`,
  ],
  [
    'the latest registrations',
    [
      replayed(1, 9, "'a'"),
      replayed(1, 5, 'null'),
      replayed(2, 6, "'c'"),
      replayed(2, 8, "'b'"),
    ].join('\n'),
  ],
  [
    'a dump',
    ['a', 'b', null]
      .map((rack, id) => record(id, 'REGISTER_BROKER', { brokerId: id + 1, brokerEpoch: id, rack }))
      .join('\n'),
  ],
  [
    'blocks of a log',
    config(3, 'null') + config(1, 'a') + config(9, 'c', 'controller') + config(2, 'b'),
  ],
  ['blocks of two containers', interleaved(config(1, 'a'), config(2, 'b'))],
  [
    'blocks in JSON lines',
    [config(1, 'a'), config(2, 'b')].map((message) => JSON.stringify({ message })).join('\n'),
  ],
  [
    'concatenated properties',
    'broker.rack=a\nnode.id=1\nbroker.id=2\n#broker.rack=c\nbroker.rack = b ',
  ],
  [
    'properties below their commands',
    '$ cat 3.properties\nnode.id=3\n$ cat 1.properties\nbroker.rack=a\nnode.id=1\n$ cat 2.properties\nnode.id=2\nbroker.rack=b',
  ],
  [
    'grep',
    '1/s:4:node.id=1\n3/s:4:node.id=3\n2/s:9:broker.rack=b\n2/s:12:node.id=2\n1/s:7:broker.rack=a',
  ],
  [
    'descriptions of nodes',
    [
      at(1, 'Cluster(nodes = [b1:9092 (id: 1 rack: a), b2:9092 (id: 2 rack: b isFenced: false)])'),
      'java.io.IOException: Connection to b1:9092 (id: 1 rack: null) failed.',
      at(2, 'Using b1:9092 (id: -1 rack: a) and b1:9092 (id: 2147483646 rack: a)'),
      at(3, 'Recorded new KRaft controller, from now on will use node c:9093 (id: 100 rack: c)'),
    ].join('\n'),
  ],
])('reads zones from %s', (_, text) => {
  expect(zonesIn(text)).toBe('1=a 2=b');
});

test.each([
  ['sources disagree', [config(1, 'a'), apiVersions(1, 'b')]],
  ['a registration disagrees', [config(1, 'a'), replayed(1, 5, "'b'")]],
  ['a configuration says that there is none', [config(1, 'null'), apiVersions(1, 'b')]],
  ['the id is in another file', ['node.id=1', 'broker.rack=a']],
  ['one of two concatenated files has none', ['node.id=1\nbroker.rack=b\nnode.id=2']],
  ['it is a placeholder', ['node.id=1\nbroker.rack=${RACK}']],
  ['it is in prose', ['node.id=1\nWe should set broker.rack=a']],
  ['its line is cut off', [replayed(1, 5, "'east'").replace(/st'.*/, '')]],
  [
    'the node is a controller',
    [
      'ID HOST PORT RACK ENDPOINT_TYPE\n9  c    9093 a    controller',
      at(1, 'c:9093 (id: 9 rack: a)'),
    ],
  ],
])('a zone stays unknown if %s', (_, texts) => {
  expect([zonesIn(...texts), zonesIn(...texts.toReversed())]).toEqual(['', '']);
});

describe.each([
  [
    'kafka-configs.sh --describe --all --entity-type brokers',
    allConfigs(1, 'a') + allConfigs(2, 'b') + allConfigs(3, 'null'),
  ],
  [
    'kafka-broker-api-versions.sh',
    apiVersions(1, 'a') + apiVersions(2, 'b isFenced: false') + apiVersions(3, 'null'),
  ],
  ['kafka-cluster.sh list-endpoints', endpoints('unfenced')],
])('%s', (command, text) => {
  const output = described('1,2,3');

  test('gives zones beside a describe output, and no doubt', () => {
    for (const texts of [[output, text], [output + text], [text + output]]) {
      expect(zonesIn(...texts)).toBe('1=a 2=b');
      expect(readEvidence(named(texts))).toMatchObject({ doubts: [], unrecognisedLines: 0 });
    }
    const session = `${output}$ bin/${command} --bootstrap-server b:9092\n${text}`;
    expect(readEvidence(session).doubts).toEqual([]);
  });

  test('hides no line below it', () => {
    const kindsWith = (line: string) =>
      readEvidence(output + text + line).doubts.map(({ kind }) => kind);
    expect(kindsWith('kafka-2 has no disk space')).toEqual(['unknownLine']);
    expect(kindsWith(at(1, 'Anything'))).toEqual(['laterLogs']);
  });
});

test.each([
  endpoints('fenced'),
  apiVersions(1, 'a') + apiVersions(2, 'b isFenced: true'),
  `${apiVersions(1, 'a')}b2:9092 (id: 2 rack: b) -> ERROR: Timed out\n`,
])('a broker in trouble has a zone, but is a doubt: %#', (text) => {
  const texts = [described('1,2,3'), text];
  expect(zonesIn(...texts)).toBe('1=a 2=b');
  expect(readEvidence(named(texts)).doubts).toMatchObject([{ kind: 'unknownLine' }]);
});
