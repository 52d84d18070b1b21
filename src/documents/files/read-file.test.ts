import { describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { MODELS } from '#sim/models/index';
import { settingsOf } from '#sim/models/kafka/defaults';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { rulesOf } from '#sim/models/kafka/versions';
import { scenarioRun } from '#worker/storage/run';
import { writeRunFile } from '#worker/runs/run-file';
import { FileError } from './file-error';
import type { Kind } from './kinds';
import { linkCode } from './link-code';
import { identify, looksLikeOurs, readAs } from './read-file';
import { EXPORTED_RUN, PLAYLIST, TYPED_RUN } from './testing/samples';

async function read(input: string | Uint8Array, name: string | null = 'mine.isrscope.json') {
  const source = await identify(input, name);
  return readAs(source.kind as Kind, source);
}

async function messageFor(input: string | Uint8Array) {
  const error: unknown = await read(input).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(FileError);
  return (error as FileError).sentence('F');
}

function changed(from: string, to: string) {
  expect(EXPORTED_RUN).toContain(from);
  return EXPORTED_RUN.replace(from, to);
}

const runOf = (fields: object) => readAs('run', { text: JSON.stringify(fields), name: null });
const CLEAN = { ...(JSON.parse(EXPORTED_RUN) as object), format: undefined };
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

describe('a run opens like the clean file', () => {
  test.each([
    ['UTF-8', Buffer.from(EXPORTED_RUN)],
    ['UTF-8 with a BOM', Buffer.from(`\ufeff${EXPORTED_RUN}`)],
    ['UTF-16LE with a BOM', utf16(`\ufeff${EXPORTED_RUN}`)],
    ['UTF-16BE with a BOM', utf16(`\ufeff${EXPORTED_RUN}`).swap16()],
    ['Windows-1252', Buffer.from(EXPORTED_RUN.replace('€', '\x80'), 'latin1')],
  ])('in %s', async (_encoding, bytes) => {
    expect(await read(bytes)).toEqual(CLEAN);
  });

  test.each([
    ['{\n', '// mine\n{ /* a run */\n'],
    ['true}\n  ]', 'true,},\n  ],'],
    ['"title"', '\u00a0 "Title"'],
    ['"format": "isrscope-run/1",', '"$schema": "run.json",'],
    ['"format": "isrscope-run/1"', '"FORMAT": "ISRScope-Run/1"'],
    ['"scenarioId": null,', ''],
    ['"modelId": "minikafka",', ''],
    ['"minikafka"', '"MiniKafka"'],
    ['"type":"fetchFollowers"', '"TYPE":"fetch_followers","only":null'],
    ['"acks":"1"', '"acks":1'],
    ['"broker":2,"persist":true', '"broker":"2","persist":"True"'],
    ['"minInsyncReplicas":2', '"min.insync.replicas":" 2"'],
    [',"startMs":0', ''],
  ])('with %j written as %j', async (from, to) => {
    expect(await read(changed(from, to))).toEqual(CLEAN);
  });

  test('in a Markdown code fence, with Windows line ends', async () => {
    expect(await read(`\`\`\`json\n${EXPORTED_RUN}\`\`\`\n`.replaceAll('\n', '\r\n'))).toEqual(
      CLEAN,
    );
  });
});

describe('defaults', () => {
  test('complete a run that was typed by hand', async () => {
    expect(await read(TYPED_RUN)).toMatchObject({
      title: 'mine',
      modelId: 'kafka',
      config: {
        brokers: [1, 2, 3],
        kafka: { behaviour: rulesOf('3.6'), autoLeaderRebalance: true, startAtRest: true },
      },
      commands: [
        { acks: 'all' },
        { ms: 1000 },
        { type: 'crash', node: 1 },
        { until: { kind: 'leaderChange' }, limitMs: 60_000 },
      ],
    });
  });

  test.each(MODELS)('of $id are those of a new run', ({ id, defaultConfig }) => {
    expect(runOf({ modelId: id, commands: [] }).config).toEqual(defaultConfig);
  });

  test.each([
    ['3.8', '3.8'],
    [3.4, '3.4'],
    ['v2.8.2', '2.8.2'],
    [4, '4.0'],
    ['3.9.0', '3.9.0'],
    ['0.10.2.2', '0.10'],
  ])('of Kafka %j are the rules and the name of %s', (typed, version) => {
    expect(runOf({ config: { kafka: { version: typed } }, commands: [] }).config).toMatchObject({
      kafka: { version, behaviour: rulesOf(version) },
    });
  });

  test('follow the brokers, and a switch overrides the version', () => {
    const kafka = { version: 0.1, behaviour: { epochInReply: 'true' } };
    expect(runOf({ config: { brokers: [7], kafka }, commands: [] }).config).toMatchObject({
      minInsyncReplicas: 1,
      kafka: {
        replicas: [7],
        metadataMs: [5],
        behaviour: { ...rulesOf('0.10'), epochInReply: true },
      },
    });
  });

  test('are today’s, unless an earlier release wrote the whole configuration', () => {
    const { kafka, ...common } = kafkaDefinition.defaultConfig;
    const orderOf = (format: string | undefined, config: object) =>
      settingsOf(runOf({ format, config, commands: [] }).config).orderedConnections;
    const whole = { ...common, kafka: { ...kafka, orderedConnections: undefined } };
    for (const config of [common, whole]) {
      expect(orderOf('isrscope-run/5', config)).toBe(false);
      expect(orderOf('isrscope-run/6', config)).toBe(true);
      expect(orderOf(undefined, config)).toBe(true);
    }
    for (const typed of [{}, { brokers: 3 }, { ...common, kafka: { linkMs: 3 } }])
      expect(orderOf('isrscope-run/5', typed)).toBe(true);
  });

  test('accept the usual spellings of acks and of a switch', () => {
    const commands = [
      { type: 'produce', acks: 'ALL', values: 'a' },
      { type: 'produce', acks: -1, values: [] },
      { type: 'alterConfig', name: 'unclean.leader.election.enable', value: true },
    ];
    expect(runOf({ commands }).commands).toMatchObject([
      { acks: 'all', values: ['a'] },
      { acks: '-1' },
      { value: 1 },
    ]);
  });

  test.each(['', '   ', '\u200b\u202e\u3164'])('replace the invisible title %j', async (title) => {
    expect(await read(changed('Café €5', title))).toMatchObject({ title: 'mine' });
    expect(await read(changed('Café €5', title), null)).toMatchObject({ title: 'Untitled run' });
  });
});

test('the export of every scenario is read back unchanged', () => {
  for (const scenario of scenarios) {
    const { run, commands } = scenarioRun(scenario);
    const file = readAs('run', { text: writeRunFile({ run, commands }), name: null });
    expect([file.config, file.commands], scenario.id).toEqual([run.config, commands]);
  }
});

test('a playlist is recognised in a file, without its format, and in a link', async () => {
  const link = `https://tools.example/isrscope/?lang=en#/playlists/${await linkCode(PLAYLIST)}`;
  const typed = PLAYLIST.replace(/"format.*/, '').replace('"kafka"', '"Kafka"');
  for (const input of [utf16(`\ufeff${PLAYLIST}`), typed, link]) {
    expect(await read(input)).toEqual({
      ...(JSON.parse(PLAYLIST) as object),
      format: undefined,
      lessons: [],
    });
  }
  expect([link, typed, TYPED_RUN, 'some commands', '{"a":1}'].map(looksLikeOurs)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});

describe('an error gives the position and the cause', () => {
  test.each([
    [
      '"fetchFollowers"},',
      '"fetchFollowers"}',
      '(line 10, column 5): a comma or a closing bracket is missing',
    ],
    ['"title"', "'title'", '(line 3, column 3): keys and strings need straight double quotes'],
    ['"title"', 'title', '(line 3, column 3): “title” is not valid JSON'],
    ['  ]\n}', '', 'the text ends too early'],
    [
      '"scenarioId": null',
      '"title": "B"',
      '(line 5, column 3): the key “title” repeats “title” from line 3',
    ],
    ['"scenarioId": null', '"Title": "B"', 'the key “Title” repeats “title” from line 3'],
    [
      '"broker":2',
      '"brokr":2',
      '(line 10, column 23): at “commands[2].brokr”, there is no such field. You may mean “broker”',
    ],
    [
      '"promote"',
      '"promot"',
      '(line 10, column 6): at “commands[2].type”, “promot” is unknown. You may mean “promote”',
    ],
    ['"broker":2,', '', '(line 10, column 5): the field “commands[2].broker” is missing'],
    [
      '"007"',
      '1.10',
      '(line 8, column 48): at “commands[0].values[1]”, a record value must be a string',
    ],
    ['10000', '"10.000"', 'at “config.replicaLagTimeMaxMs”, “10.000” is not a number'],
    [
      '"startMs"',
      '"__proto__":{},"startMs"',
      'there is no such field. The fields here are brokers',
    ],
    ['run/1', 'run/8', '“isrscope-run/8” needs a newer version of isrscope'],
    ['null', '['.repeat(100_000), 'nested more than 32 levels'],
  ])('case %#: %j', async (from, to, message) => {
    expect(await messageFor(changed(from, to))).toContain(message);
  });

  test.each([
    ['it is empty', ' \n'],
    ['it is not an isrscope file', '{"name":"isrscope"}'],
    ['it is not a text file', Uint8Array.of(0x1f, 0x8b, 8, 0)],
    ['save the text as UTF-8', Uint8Array.of(0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0)],
    ['save the text as UTF-8', utf16(EXPORTED_RUN)],
    [
      '(line 2, column 2): this text is not in UTF-8',
      Buffer.from('{\n"\xb8\xb1\xb1\xbe"}', 'latin1'),
    ],
    ['this text is not in UTF-8', Buffer.from('{"\xc3\xa9 \xe9"}', 'latin1')],
    ['a Kafka version from 0.10 on', TYPED_RUN.replace('3.6', 'latest')],
    ['Kafka 0.9. The nearest version that it knows is 0.10.', TYPED_RUN.replace('3.6', '0.9')],
    ['Kafka 9.9. The nearest version that it knows is 4.4.', TYPED_RUN.replace('3.6', '9.9')],
    ['the link is incomplete', '#/playlists/z.AAAA'],
  ])('%s', async (message, input) => {
    expect(await messageFor(input)).toContain(message);
  });
});

describe('a file in Kafka’s own terms', () => {
  test('may use the names of settings at either level, and a number of brokers', () => {
    const config = {
      brokers: 4,
      'unclean.leader.election.enable': 'true',
      kafka: { version: '3.6', 'min.insync.replicas': 3, 'auto.leader.rebalance.enable': false },
    };
    expect(runOf({ config, commands: [] }).config).toMatchObject({
      brokers: [1, 2, 3, 4],
      minInsyncReplicas: 3,
      kafka: {
        uncleanLeaderElection: true,
        autoLeaderRebalance: false,
        replicas: [1, 2, 3, 4],
        behaviour: rulesOf('3.6'),
      },
    });
  });

  test.each([
    ['write "brokers": 3', { config: { 'replication.factor': 3 } }],
    ['at “config.brokers”', { config: { brokers: 1_000_000_000 } }],
    [
      'also given as “config.kafka.uncleanLeaderElection”',
      {
        config: { 'unclean.leader.election.enable': true, kafka: { uncleanLeaderElection: false } },
      },
    ],
    ['Write {"kind":"leaderChange"}', { commands: [{ type: 'runUntil', until: 'leaderChange' }] }],
    ['“clock” is not one of advanceClock, ', { commands: [{ type: 'clock' }] }],
  ])('is reported: %s', async (message, fields) => {
    expect(await messageFor(JSON.stringify({ commands: [], ...fields }))).toContain(message);
  });

  test('is offered only the commands of its model', async () => {
    const listed = (type: string) =>
      messageFor(JSON.stringify({ commands: [{ type }, { type: 'wait' }] }));
    expect(await listed('crash')).toContain('runUntil');
    expect(await listed('crash')).not.toContain('fetchFollowers');
    expect(await listed('fetchFollowers')).not.toContain('runUntil');
  });
});

test('a run may list only its producers, or only its consumers', async () => {
  const withClients = (clients?: object) =>
    read(JSON.stringify({ config: { clients }, commands: [] }));
  const one = [{ client: 'c' }];
  expect(await withClients({ producers: one })).toEqual(
    await withClients({ producers: one, consumers: [] }),
  );
  expect(await withClients({ consumers: one })).toEqual(
    await withClients({ producers: [], consumers: one }),
  );
  expect(await withClients()).not.toHaveProperty('config.clients');
});
