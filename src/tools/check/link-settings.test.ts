import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli } from '#hosts/cli/testing/terminal';
import { configOf } from './cluster';
import { queryOf, readQuery } from './link-settings';
import { findSettings } from './settings-text/findings';
import { resolveSettings } from './settings-text/read-settings';
import { warningText } from './warnings';

const SAMPLES = new URL('settings-text/samples/', import.meta.url);
const files = readdirSync(SAMPLES, { recursive: true, withFileTypes: true }).filter((each) =>
  each.isFile(),
);
const BROKER = 'Kafka version: 4.1.0\ndefault.replication.factor=3\nmin.insync.replicas=2\n';

test.each([
  ...files.map(({ name, parentPath }) => [name, readFileSync(`${parentPath}/${name}`, 'utf8')]),
  ['a repeated key', `${BROKER}min.insync.replicas=1\nacks=1\nenable.idempotence=true`],
  ['few retries', `${BROKER}acks=all\nretries=0\noffsets.topic.replication.factor=1`],
  ['a placement', `${BROKER}confluent.log.placement.constraints={"replicas":[{"count":2}]}`],
  ['a misspelled key', `${BROKER}unclean.leader.elections.enable=true`],
])('the URL of %s carries every doubt and warning, and no file name', (_name, text) => {
  const reading = resolveSettings(findSettings(text, 'secret.txt'));
  const query = queryOf(reading.settings, reading);
  const { settings, alternatives, warnings, rejected } = readQuery(query);
  expect({ settings, alternatives, rejected }).toEqual({
    settings: reading.settings,
    alternatives: reading.alternatives,
    rejected: [],
  });
  expect(warnings.map(warningText)).toEqual(
    reading.problems
      .filter(({ severity }) => severity === 'warning')
      .map(({ message }) => message.replaceAll(' of secret.txt', '')),
  );
  expect(query).not.toContain('secret');
});

test.each(['warning=toString', 'warning=fewRetries', 'warning=fewRetries,call us', 'acks=all,2'])(
  '%s is rejected',
  (query) => {
    expect(readQuery(query).rejected).toHaveLength(1);
  },
);

const checked = async (...args: string[]) =>
  JSON.parse((await cli(['check', '--json', ...args])).stdout) as {
    uncertain: string[];
    rows: { loss: unknown }[];
  };

test('the command line keeps the doubts of a link, until an option settles one', async () => {
  const link = 'https://example.org/#/check?replicas=1&acks=all,1&elr=true,false';
  expect((await checked('--settings-only', link)).uncertain).toEqual(['acks', 'elr']);
  expect((await checked('--settings-only', link, '--acks', '1')).uncertain).toEqual(['elr']);
});

test('a version whose rules are not known is uncertain, and no row is green', async () => {
  const known = await checked('--replicas', '1', '--kafka', '4.4');
  const lossesIn = ({ rows }: typeof known) => rows.map(({ loss }) => loss);
  const unknown = await checked('--replicas', '1', '--kafka', '9.9');
  expect(unknown).toMatchObject({ settings: { kafka: '9.9' }, uncertain: ['kafka'] });
  expect(lossesIn(known)).toContain(false);
  expect(lossesIn(unknown)).toEqual(
    lossesIn(known).map((loss) => (loss === false ? 'unknown' : loss)),
  );
  expect(resolveSettings(findSettings('Kafka version: 9.9.0')).alternatives.kafka).toEqual(['4.4']);
});

test.each([
  ['kafka=0.10', true],
  ['kafka=0.10&unclean=false', false],
  ['kafka=0.11', false],
])('with %s, unclean election is %s', (query, unclean) => {
  expect(readQuery(query).settings.unclean).toBe(unclean);
});

test('the searched cluster has the timeouts of its version', () => {
  expect(configOf(readQuery('kafka=2.4').settings)).toMatchObject({
    replicaLagTimeMaxMs: 10_000,
    kafka: { brokerSessionTimeoutMs: 6_000 },
  });
});
