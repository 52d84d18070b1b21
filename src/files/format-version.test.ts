import { expect, test } from 'vitest';
import type { Command } from '#core/command';
import { kafkaDefaults } from '#models/kafka/defaults';
import { writeRunFile } from '#worker/runs/run-file';
import { unstoredRun } from '#worker/links/write-link';
import { runVersionOf } from './format-version';
import { writeLesson } from './lesson-format';
import { lessonVersionOf } from './lesson-version';
import { readAs } from './read-file';
import { CARRYING_FORMATS, writePlaylist } from './write-playlist';

const TOPICS = [{ name: 'orders', minInsyncReplicas: 2, partitions: 3, replicationFactor: 3 }];
const CLOCK = { type: 'advanceClock', ms: 10 };

const source = (fields: object) => ({ text: JSON.stringify(fields), name: null });
const formatOf = (text: string): unknown => (JSON.parse(text) as { format: unknown }).format;
/** Complete settings get no optional field from the defaults. */
const completed = (config: { kafka?: object }) => ({
  ...config,
  kafka: { ...kafkaDefaults([1, 2, 3]), ...config.kafka },
});
const lessonOf = (config: object, command: object) =>
  readAs('lesson', source({ config, start: { label: 'start', text: '' }, steps: [{ command }] }));

test.each<[version: number, config: object, command: object]>([
  [1, {}, CLOCK],
  [1, { clients: { producers: [{ client: 'p' }] } }, { type: 'send', client: 'p' }],
  [2, { kafka: { topics: TOPICS } }, CLOCK],
  [2, { kafka: { leaderImbalanceCheckIntervalMs: 5_000 } }, CLOCK],
  [2, { clients: { producers: [{ client: 'p', keys: ['a'] }] } }, CLOCK],
  [2, { clients: { consumers: [{ client: 'c', partition: 0 }] } }, CLOCK],
  [2, {}, { type: 'read', partition: 0 }],
  [2, {}, { type: 'electLeader', election: 'preferred', topic: 't' }],
  [2, {}, { type: 'send', client: 'p', key: 'a' }],
  [2, {}, { type: 'configureProducer', client: 'p', keys: [] }],
  [2, { kafka: { logDirs: [1, 2, 1] } }, CLOCK],
  [2, { kafka: { zones: ['a', 'b', 'c'], rackAwareReplicaSelector: true } }, CLOCK],
  [2, { clients: { consumers: [{ client: 'c', config: { 'client.rack': 'a' } }] } }, CLOCK],
  [2, {}, { type: 'configureConsumer', client: 'c', config: { 'client.rack': 'a' } }],
  [2, {}, { type: 'fillLogDir', broker: 1 }],
  [2, {}, { type: 'verifyReassignment' }],
  [1, {}, { type: 'reassign', replicas: [1, 2] }],
  [2, {}, { type: 'reassign', replicas: [1, 2], throttle: 1_000_000 }],
  [1, {}, { type: 'disconnect', node: 1 }],
  [3, {}, { type: 'disconnect', node: 1, holds: true }],
  [3, { kafka: { topics: TOPICS } }, { type: 'partitionZone', zone: 'a', holds: true }],
  [4, { kafka: { orderedConnections: true } }, CLOCK],
  [4, { kafka: { orderedConnections: false } }, CLOCK],
  [5, {}, { type: 'runUntil', until: { kind: 'truncation' }, limitMs: 1_000 }],
  [6, { kafka: { exactLogStart: true } }, CLOCK],
  [6, { kafka: { version: '3.4' } }, CLOCK],
])('version %i holds %j with %j, and is read back', (version, given, command) => {
  const config = completed(given);
  const run = readAs('run', source({ config, commands: [command] }));
  const runText = writeRunFile(unstoredRun(run));
  expect(formatOf(runText)).toBe(`isrscope-run/${version}`);
  expect(readAs('run', { text: runText, name: null })).toEqual(run);

  const lesson = lessonOf(config, command);
  const lessonText = writeLesson(lesson);
  expect(formatOf(lessonText)).toBe(`isrscope-lesson/${version}`);
  expect(readAs('lesson', { text: lessonText, name: null })).toEqual(lesson);

  const playlistText = writePlaylist({ title: 'T', items: [] }, [lessonText]);
  expect(formatOf(playlistText)).toBe(`isrscope-playlist/${[2, 4, 5, 6, 7, 8][version - 1]}`);
  expect(readAs('playlist', { text: playlistText, name: null }).lessons).toEqual([lesson]);
});

test.each(['replicaList', 'logDirs', 'throttle'] as const)(
  'the topic %s needs version 2',
  (topic) => {
    const lesson = lessonOf(completed({}), CLOCK);
    const start = { ...lesson.start, subject: { topics: [topic] } };
    expect(formatOf(writeLesson({ ...lesson, start }))).toBe('isrscope-lesson/2');
  },
);

test.each(['steps', 'unplaced'])('feedback in %s needs version 5, and is read back', (list) => {
  const lessonWith = (words: object) => {
    const question = { ask: '', about: { of: 'leader' }, choices: [{ answer: 2, ...words }] };
    const item = list === 'steps' ? { command: CLOCK, question } : { question };
    const start = { label: 'start', text: '' };
    return readAs('lesson', source({ config: completed({}), start, steps: [], [list]: [item] }));
  };
  expect(lessonVersionOf(lessonWith({ ifOnly: 'it is in sync' }))).toBe(1);

  const lesson = lessonWith({ feedback: 'Broker 2 is not in sync.' });
  const lessonText = writeLesson(lesson);
  expect(formatOf(lessonText)).toBe('isrscope-lesson/5');
  expect(readAs('lesson', { text: lessonText, name: null })).toEqual(lesson);

  const playlistText = writePlaylist({ title: 'T', items: [] }, [lessonText]);
  expect(formatOf(playlistText)).toBe('isrscope-playlist/7');
  expect(CARRYING_FORMATS).toContain('isrscope-playlist/7');
  expect(readAs('playlist', { text: playlistText, name: null }).lessons).toEqual([lesson]);
});

test.each([
  ...['time', 'isrChange', 'leaderChange', 'highWatermark', 'settled'].map((kind) => ({
    kind,
    versions: [1, 1, 3, 3],
  })),
  { kind: 'anyOther', versions: [5, 5, 5, 5] },
])('a run until $kind, wherever it is, needs the versions $versions', ({ kind, versions }) => {
  const command = { type: 'runUntil', until: { kind }, limitMs: 10 } as Command;
  const lesson = lessonOf(completed({}), CLOCK);
  const varies = { of: 'setting', name: 'minInsyncReplicas' } as const;
  const slider = { label: '', varies, unit: 'count', from: 1, to: 2, step: 1 } as const;
  const tryIt = {
    question: '',
    commands: [command],
    slider,
    outcome: 'lost',
    regions: [],
  } as const;
  expect([
    runVersionOf(lesson.config, [command]),
    lessonVersionOf({ ...lesson, steps: [{ command }] }),
    lessonVersionOf({ ...lesson, afterEnd: [command] }),
    lessonVersionOf({ ...lesson, tryIt }),
  ]).toEqual(versions);
});

test('only incomplete settings get ordered connections', () => {
  const read = (config: object) => readAs('run', source({ config, commands: [] })).config;
  expect(read({ kafka: { seed: 2 } })).toHaveProperty('kafka.orderedConnections', true);
  expect(read(completed({}))).not.toHaveProperty('kafka.orderedConnections');
});

test('a topic in a file takes what it omits from the configuration', () => {
  const config = { minInsyncReplicas: 1, kafka: { topics: [{ name: 'a', partitions: '2' }] } };
  expect(readAs('run', source({ config, commands: [] })).config).toMatchObject({
    kafka: { topics: [{ name: 'a', minInsyncReplicas: 1, partitions: 2, replicationFactor: 3 }] },
  });
});
