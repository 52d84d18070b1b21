import { describe, expect, test } from 'vitest';
import { SETTINGS_LIMITS } from './check/settings-text/limits';
import * as core from '#base/limits';
import { LIMITS } from './logs/limits';
import { Reading } from './logs/reading';
import { DEPTH_MAX } from '#documents/files/json';
import type { Kind } from '#documents/files/kinds';
import { BYTES_MAX, checkSize, readAs } from '#documents/files/read-file';
import * as lesson from '#documents/lessons/lesson-limits';
import { settingsFrom } from './check/cli/check-settings';
import { cli, terminal } from '#hosts/cli/testing/terminal';

const times = (length: number, item = (index: number): unknown => index + 1) =>
  Array.from({ length }, (_, index) => item(index));
const word = (length: number) => 'a'.repeat(length);
const named = (limit: number) =>
  new RegExp(`\\b${limit.toLocaleString('en').replaceAll(',', ',?')}\\b`);

const configured = (config: object) => ({ config, commands: [] });
const kafka = (settings: object) => configured({ kafka: settings });
const commanded = (command: object) => ({ commands: [command] });
const producers = (length: number) =>
  Array.from({ length }, (_, index) => ({ client: `p${index}` }));
const topics = (count: number, partitions: number) =>
  kafka({ topics: times(count, (index) => ({ name: `t${index}`, partitions })) });
const run = (file: object, ...options: string[]) =>
  cli(['run', '-', ...options], JSON.stringify(file));

describe('a run opens at a limit, and past it the message names the limit', () => {
  test.each([
    [
      'levels of nesting',
      DEPTH_MAX,
      (n: number) => ({
        commands: [],
        $schema: JSON.parse('['.repeat(n - 1) + ']'.repeat(n - 1)) as unknown,
      }),
    ],
    ['title', core.TITLE_LENGTH_MAX, (n: number) => ({ title: word(n), commands: [] })],
    ['brokers', core.BROKERS_MAX, (n: number) => configured({ brokers: times(n) })],
    ['broker id in Kafka', core.NUMBER_MAX, (n: number) => configured({ brokers: [1, 2, n] })],
    [
      'broker id in MiniKafka',
      core.BROKER_ID_MAX,
      (n: number) => ({ modelId: 'minikafka', ...configured({ brokers: [1, 2, n] }) }),
    ],
    ['lag time', core.NUMBER_MAX, (n: number) => configured({ replicaLagTimeMaxMs: n })],
    ['any other time', core.CLUSTER_TIME_MAX_MS, (n: number) => kafka({ requestTimeoutMs: n })],
    ['topics', core.TOPICS_MAX, (n: number) => topics(n, 1)],
    ['partitions', core.PARTITIONS_MAX, (n: number) => topics(1, n)],
    [
      'name of a topic',
      core.TOPIC_NAME_MAX,
      (n: number) => kafka({ topics: [{ name: word(n), partitions: 1 }] }),
    ],
    ['name of a zone', core.ZONE_NAME_MAX, (n: number) => kafka({ zones: ['x', 'y', word(n)] })],
    [
      'voters',
      core.VOTERS_MAX,
      (n: number) => kafka({ zones: ['x', 'y', 'z'], voters: times(n, () => ({ zone: 'x' })) }),
    ],
    [
      'clients',
      core.CLIENTS_MAX,
      (n: number) =>
        configured({ clients: { producers: producers(n - 1), consumers: [{ client: 'c' }] } }),
    ],
    [
      'name of a client',
      core.PRODUCER_NAME_MAX,
      (n: number) => commanded({ type: 'configureProducer', client: word(n) }),
    ],
    [
      'keys',
      core.KEYS_MAX,
      (n: number) => commanded({ type: 'configureProducer', client: 'p', keys: times(n, String) }),
    ],
    [
      'value of a client setting',
      core.SETTING_LENGTH_MAX,
      (n: number) =>
        commanded({ type: 'configureProducer', client: 'p', config: { acks: word(n) } }),
    ],
    [
      'records of a batch',
      core.BATCH_RECORDS_MAX,
      (n: number) => commanded({ type: 'produce', values: times(n, String) }),
    ],
    [
      'record value',
      core.VALUE_LENGTH_MAX,
      (n: number) => commanded({ type: 'produce', values: [word(n)] }),
    ],
    [
      'wait',
      core.CLUSTER_COMMAND_MS_MAX,
      (n: number) => commanded({ type: 'runUntil', until: { kind: 'settled' }, limitMs: n }),
    ],
  ])('%s', async (_, limit, fileOf) => {
    expect(await run(fileOf(limit))).toMatchObject({ code: 0, stderr: '' });
    const { code, stderr } = await run(fileOf(limit + 1));
    expect([code, stderr]).toEqual([2, expect.stringMatching(named(limit))]);
  });

  test.each([
    ['replicaFetchBackoffMs', core.CLUSTER_INTERVAL_MIN_MS],
    ['brokerSessionTimeoutMs', 8 * core.CLUSTER_INTERVAL_MIN_MS],
  ])('shortest %s', async (field, least) => {
    const withTime = (ms: number) => run(kafka({ brokerHeartbeatIntervalMs: 10, [field]: ms }));
    expect(await withTime(least)).toMatchObject({ code: 0 });
    expect((await withTime(least - 1)).stderr).toMatch(named(least));
  });
});

test('a command that adds a client past the limit has no effect, and its run opens', async () => {
  const withClients = (count: number) =>
    run(
      { commands: producers(count).map((each) => ({ type: 'configureProducer', ...each })) },
      '--json',
    );
  expect((await withClients(core.CLIENTS_MAX)).stdout).not.toContain('CommandNotApplicable');
  const { code, stdout } = await withClients(core.CLIENTS_MAX + 1);
  expect([code, stdout]).toEqual([0, expect.stringContaining('CommandNotApplicable')]);
});

describe('a lesson or a playlist is read at a limit, but not past it', () => {
  const start = { label: 'start', text: 'Go.' };
  const entry = { command: { type: 'advanceClock', ms: 1 } };
  const item = { modelId: 'kafka', scenarioId: 'slow-follower', beat: 'start' };
  const read = (kind: Kind, fields: object) =>
    readAs(kind, { text: JSON.stringify(fields), name: 'mine' });

  test.each([
    [
      'lesson',
      'commands',
      lesson.LESSON_COMMANDS_MAX,
      (n: number) => ({ start, steps: times(n, () => entry) }),
    ],
    [
      'lesson',
      'text',
      lesson.LESSON_TEXT_MAX,
      (n: number) => ({ start, steps: [entry], summary: word(n) }),
    ],
    [
      'lesson',
      'list',
      lesson.LESSON_LIST_MAX,
      (n: number) => ({ start, steps: [entry], keywords: times(n, String) }),
    ],
    [
      'playlist',
      'items',
      core.PLAYLIST_ITEMS_MAX,
      (n: number) => ({ items: times(n, () => item) }),
    ],
    [
      'playlist',
      'note',
      core.PLAYLIST_NOTE_MAX,
      (n: number) => ({ items: [{ ...item, note: word(n) }] }),
    ],
  ] as const)('%s: %s', (kind, _, limit, fileOf) => {
    expect(() => read(kind, fileOf(limit))).not.toThrow();
    expect(() => read(kind, fileOf(limit + 1))).toThrow(named(limit));
  });

  test.each([
    ['lesson', lesson.LESSON_JSON_MAX, { start, steps: [entry] }],
    ['playlist', core.PLAYLIST_BYTES_MAX, { items: [item] }],
  ] as const)('%s: characters, not bytes', (kind, limit, fields) => {
    const room = limit - JSON.stringify({ ...fields, $schema: '' }).length;
    expect(() => read(kind, { ...fields, $schema: '课'.padEnd(room, 'a') })).not.toThrow();
    expect(() => read(kind, { ...fields, $schema: word(room + 1) })).toThrow(
      `${limit / 2 ** 20} MiB`,
    );
  });
});

describe('check', () => {
  const SETTING = 'min.insync.replicas=3\n';
  const minIsrOf = async (text: string | Uint8Array) =>
    (await settingsFrom(['-'], {}, terminal(text).context)).settings.minIsr;

  test('reads more than the page does, up to the size of any file', async () => {
    expect(await minIsrOf(`${SETTING}# ${word(SETTINGS_LIMITS.pageBytes)}`)).toBe(3);
    expect(() => {
      checkSize(BYTES_MAX);
    }).not.toThrow();
    await expect(minIsrOf(Buffer.alloc(BYTES_MAX + 1))).rejects.toThrow('64 MiB');
  });

  test.each([
    ['lines', (n: number) => SETTING + '\n'.repeat(n - 2)],
    [
      'depth',
      (n: number) => `${'{"a":'.repeat(n - 1)}{"min.insync.replicas":3}${'}'.repeat(n - 1)}`,
    ],
    ['units', (n: number) => times(n, (index) => (index === 0 ? SETTING : 'a=1\n')).join('---\n')],
  ] as const)(
    'reads a text at the limit on %s, and names the limit past it',
    async (name, textOf) => {
      const limit = SETTINGS_LIMITS[name];
      expect(await minIsrOf(textOf(limit))).toBe(3);
      await expect(minIsrOf(textOf(limit + 1))).rejects.toThrow(named(limit));
    },
  );
});

describe('the log reader', () => {
  const read = (text: string) => {
    const reading = new Reading();
    reading.addText('input.txt', text);
    return reading.cluster();
  };
  const row = (partition: number, brokers: unknown[]) =>
    `\tTopic: t\tPartition: ${partition}\tLeader: 1\tReplicas: ${brokers.join()}\tIsr: ${brokers.join()}\n`;

  test('takes a list of brokers up to its limit', () => {
    expect(read(row(0, times(LIMITS.brokersPerList))).damaged).toEqual([]);
    expect(read(row(0, times(LIMITS.brokersPerList + 1))).damaged).toHaveLength(1);
  });

  test.each(['partitions', 'observations'] as const)(
    'reports the first row past the limit on %s',
    (name) => {
      const usual = LIMITS[name];
      const rows = (count: number) => times(count, (index) => row(index, [1])).join('');
      Object.assign(LIMITS, { [name]: 5 });
      try {
        expect(read(rows(5)).limitsReached).toEqual([]);
        expect(read(rows(6)).limitsReached).toEqual([name]);
      } finally {
        Object.assign(LIMITS, { [name]: usual });
      }
    },
  );
});
