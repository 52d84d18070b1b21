import { expect, test } from 'vitest';
import { ROW_IDS, type RowResult } from '../result';
import { resultOf, searchRow } from '../search-row';
import { DEFAULT_SETTINGS } from '../settings';
import { verdictCode } from './check';
import { fixLine, jsonOf, tableLines } from './check-output';
import { cli } from '#hosts/cli/testing/terminal';

const certain = (result: RowResult) => ({ result, dependence: { kind: 'none' } }) as const;
const check = (args: string, stdin = '') => cli(['check', ...args.split(' ')], stdin);

test('prints every row as JSON, and its progress as a status', async () => {
  const { code, stdout, stderr, statuses } = await check('--replicas 1 --json');
  const { rows } = JSON.parse(stdout) as { rows: { id: string }[] };
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(rows.map(({ id }) => id)).toEqual(ROW_IDS);
  expect(stdout).toMatch(
    /\{"id":"one-crash","loss":false,"writes":"blocked","runsTried":[1-9]\d*\}/,
  );
  expect(rows).toContainEqual({ id: 'two-crashes', loss: null, writes: null, runsTried: 0 });
  expect(statuses.slice(-2)).toEqual([expect.stringContaining('10 of 10 rows done'), '']);
});

test('fails only for a loss in the named rows', async () => {
  expect((await check('--replicas 1 --json --fail-on-loss one-crash,one-zone')).code).toBe(0);
  expect(await check('--replicas 1 --json --fail-on-loss one-crash,one-disk')).toMatchObject({
    code: 1,
    stderr: 'isrscope: Acknowledged records can be lost in one-disk.\n',
  });
});

test('reads a file, lets options override it, and shows bounds, losses and safer settings', async () => {
  const file = 'default.replication.factor=3\nacks=1\nssl.key.password=hunter2';
  const { code, stdout, stderr } = await check('- --replicas 1 --acks all', file);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^replicas +1 +option$/m);
  expect(stdout).toMatch(/^min.insync.replicas +1 +Kafka’s default$/m);
  expect(stdout).toMatch(/^enable.idempotence +true +UNCERTAIN$/m);
  expect(stdout).toMatch(/^one-crash +no loss was found +blocked +\d+ +2 records, 1 fault/m);
  expect(stdout).toMatch(/loss found in one-disk\n[^]*Broker 1 crashes and loses its disk/);
  expect(stdout).toContain('one-disk: No loss was found with replicas=2.');
  expect(stdout + stderr).not.toContain('hunter2');
});

test('a fix names its cost, and advice against a power loss fits the zones', () => {
  const change = { minIsr: 3, elr: true };
  expect(fixLine(DEFAULT_SETTINGS, 'one-disk', { kind: 'found', change, writes: 'blocked' })).toBe(
    'No loss was found with min.insync.replicas=3 and elr=true. Writes then stop whenever one broker is down.',
  );
  expect(
    fixLine({ ...DEFAULT_SETTINGS, zones: 1 }, 'power-loss', { kind: 'none', changesTried: 2 }),
  ).toMatch(/Use several zones.*flush\.messages=1/);
});

test('prints the settings alone, with the version that was read', async () => {
  const file =
    'default.replication.factor=3\nmin.insync.replicas=2\nbroker.rack=a\nacks=1\nKafka version: 3.9.1';
  const { stdout, statuses } = await check(
    '- --controllers dedicated --settings-only --json',
    file,
  );
  expect(stdout.trim()).toBe(
    '{"settings":{"kafka":"3.9","replicas":3,"zones":3,"mode":"kraft","controllers":"dedicated","voters":3,"minIsr":2,"acks":"1","idempotence":false,"unclean":false,"elr":false},"uncertain":["zones","mode","voters"]}',
  );
  expect(statuses).toEqual([]);
});

test.each([
  ['--kafka 4.1', { kafka: '4.1', elr: true }],
  ['--kafka 4.0', { elr: false }],
  ['--elr --kafka 4.0 --unclean', { elr: true, unclean: true }],
  ['--elr false --unclean=false', { elr: false, unclean: false }],
  ['#/check?elr=false --kafka 4.2', { kafka: '4.2', elr: false }],
])('%s leaves nothing uncertain', async (args, settings) => {
  const { stdout } = await check(`${args} --settings-only --json`);
  expect(JSON.parse(stdout)).toMatchObject({ settings, uncertain: [] });
});

test('a link with ephemeral storage leaves a crash unknown', async () => {
  const { stdout } = await check('#/check?replicas=1&storage=ephemeral --json');
  expect(stdout).toContain('{"id":"one-crash","loss":"unknown"');
});

test('a row that depends on an uncertain setting is unknown, and fails', async () => {
  const options = '--kafka 3.9 --controllers dedicated --json --fail-on-loss one-crash';
  const file = 'default.replication.factor=2\nmin.insync.replicas=2';
  const { code, stdout, stderr } = await check(`- ${options}`, file);
  expect(code).toBe(1);
  expect(stdout).toMatch(/"one-crash","loss":"unknown"[^}]*"dependsOn":\["acks"\]/);
  expect(stdout).toContain('"power-loss","loss":true');
  expect(stderr).toContain('No loss was found if acks=all; can be lost with acks=1.');
});

test('says first that no write can succeed', async () => {
  const { stdout } = await check('--replicas 1 --min-isr 2 --kafka 3.2');
  expect(stdout).toMatch(/^No write can succeed/);
  expect(stdout).toMatch(/^one-disk +NO WRITE SUCCEEDS/m);
});

test('explains an election of the last known leader while unclean election is off', () => {
  const settings = { ...DEFAULT_SETTINGS, replicas: 2 };
  const rows = [certain(resultOf(searchRow(settings, 'power-loss')))];
  const text = tableLines({ settings, alternatives: {}, reading: null }, rows).join('\n');
  expect(text).toContain('is elected as the last known leader');
  expect(text).not.toContain('uncleanly');
});

test('an unfinished search never looks safe', () => {
  const rows = [certain(resultOf(searchRow(DEFAULT_SETTINGS, 'one-crash', { statesMax: 5 })))];
  expect(
    JSON.parse(jsonOf({ settings: DEFAULT_SETTINGS, alternatives: {}, reading: null }, rows)),
  ).toMatchObject({
    rows: [{ loss: 'unknown', writes: 'unknown' }],
  });
  const text = tableLines(
    { settings: DEFAULT_SETTINGS, alternatives: {}, reading: null },
    rows,
  ).join('\n');
  expect(text).toMatch(/^one-crash +NOT KNOWN +not known .* stopped at its limit/m);
  expect(verdictCode(DEFAULT_SETTINGS, rows, ['one-crash'], { warn: () => undefined })).toBe(1);
});

test.each([
  ['--replicas 7', '', '--replicas is “7”, but must be a whole number from 1 to 6'],
  ['--min-isr 1.5', '', '--min-isr is “1.5”'],
  ['--acks 2', '', 'must be one of 0, 1, all'],
  ['--kafka 0.8', '', 'a version from 0.10 on'],
  ['--acks 1 --idempotence true', '', 'Use --acks all or --idempotence false'],
  ['--kafka 3.9 --elr', '', 'Kafka 3.9 has no Eligible Leader Replicas'],
  ['--topic orders', '', 'Name the file'],
  ['--settings-only --fail-on-loss one-crash', '', 'needs the search'],
  ['--fail-on-loss one-crsh', '', 'You may mean “one-crash”'],
  ['no-such.properties', '', 'There is no file “no-such.properties”'],
  ['-', 'num.io.threads=8', 'None of the checked settings was found'],
  ['-', 'min.insync.replicas=two', 'on line 1 must be a whole number'],
])('rejects %s %s', async (args, stdin, message) => {
  const { code, stdout, stderr } = await check(args, stdin);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toContain(message);
});

test('reads several files together, and names the file of each value', async () => {
  const producer = 'src/tools/check/settings-text/samples/acks-binder.yml';
  const broker = 'broker.id=1\nunclean.leader.election.enable=true';
  const { code, stdout } = await check(`- ${producer} --settings-only`, broker);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^unclean.leader.election.enable +true +line 2 of the standard input$/m);
  expect(stdout).toMatch(/^acks +1 +line \d+ of .*acks-binder.yml$/m);
  const mixed = await check(`${producer} https://example.org/#/check?acks=1`);
  expect(mixed.code).toBe(2);
  expect(mixed.stderr).toContain('Give either one link or files.');
});

test.each([
  ['retries=0', true],
  ['retries = 3', true],
  ['message.send.max.retries=0', true],
  ['spring.kafka.producer.retries=0', true],
  ['spring:\n  kafka:\n    producer:\n      retries: 0', true],
  ['KAFKA_PRODUCER_RETRIES=0', true],
  ['props.put(ProducerConfig.RETRIES_CONFIG, 0);', true],
  ['props.put("retries", 0);', true],
  ['p = KafkaProducer(acks="all", retries=0)', true],
  ['config.Producer.Retry.Max = 0', true],
  ['retries=2147483647', false],
  ['controlled.shutdown.max.retries=3', false],
  ['services:\n  producer:\n    healthcheck:\n      retries: 5', false],
])('a limit on retries gets a warning: %s', async (text, warns) => {
  const { stdout, stderr } = await check('- --settings-only', `min.insync.replicas=1\n${text}`);
  expect(stderr.includes('limit on retries')).toBe(warns);
  if (text.startsWith('retries')) expect(stdout).toContain('Skipped keys: retries');
});

test.each([
  ['--replicas 3 --min-isr 3', '3 replicas and min.insync.replicas=2'],
  ['--replicas 3 --min-isr 4', '3 replicas and min.insync.replicas=2'],
  ['--replicas 2 --min-isr 2', '3 replicas and min.insync.replicas=2'],
  ['--replicas 4 --min-isr 4', '4 replicas and min.insync.replicas=3'],
  ['--replicas 3 --min-isr 2', undefined],
  ['--replicas 3 --min-isr 3 --acks 1', undefined],
])('a minimum that needs every replica gets an alternative: %s', async (options, advice) => {
  const { stdout } = await check(`${options} --settings-only`);
  expect(/With (.*), one broker can be down/.exec(stdout)?.[1]).toBe(advice);
});
