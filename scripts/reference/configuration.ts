import { MODELS } from '#sim/models/index';
import { commonConfigEntries } from '#sim/models/common/config';
import { CONSUMER_DEFAULTS, PRODUCER_DEFAULTS } from '#sim/models/kafka/commands/client-settings';
import { configSchema } from '#sim/models/kafka/config-schema';
import { settingsOf } from '#sim/models/kafka/defaults';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { topicSetup } from '#sim/models/kafka/topics/topic-setup';
import { KAFKA_VERSIONS, releaseThatChanged, rulesOf, type Rule } from '#sim/models/kafka/versions';
import { code, page, table } from './markdown';
import { fieldTable, json, schemaAt, valuesOf } from './schema';
import { declaration, declarationsIn, membersOf, named } from './source';

const SCHEMA = 'src/sim/models/kafka/config-schema.ts';

export function configurationPage(): string {
  const topicFields = declarationsIn('src/sim/models/kafka/topics/topic-setup.ts').flatMap(
    membersOf,
  );
  const topic = {
    ...topicSetup.getter({}).entries,
    ...topicSetup.getter({ replicas: [] }).entries,
  };
  return page('Configuration', [
    'These are the fields of `config` in a [run file or a lesson file](files.md). Times are in milliseconds. ' +
      '[Links and files](../formats.md#files) has the shorthands that a file may use.',
    '## Both models',
    commonTable(),
    '## `kafka`',
    fieldTable(
      schemaAt(configSchema, 'kafka'),
      membersOf(declaration(SCHEMA, 'settings')),
      settingsOf(kafkaDefinition.defaultConfig),
    ),
    '## `kafka.topics`',
    fieldTable({ type: 'object', entries: topic }, topicFields, {}),
    '## `kafka.behaviour`',
    '`kafka.version` sets these switches, for any version from 0.10 to 4.4. A version such as 3.9 means its last patch release. 4.0.0 came out before `staleFetchGuard`, and lacks it. ' +
      '[Versions](../fidelity.md#versions) describes `kafka.zookeeper` and each version’s defaults.',
    switchTable(),
    '## `clients`',
    '`producers` and `consumers` list the clients that a run starts with. They take the fields of ' +
      '[`configureProducer`](commands.md#configureproducer) and [`configureConsumer`](commands.md#configureconsumer), ' +
      'whose `config` takes these settings.',
    clientTable(),
  ]);
}

function commonTable(): string {
  const fields = membersOf(declaration('src/sim/models/common/config.ts', 'commonConfigEntries'));
  return table(
    ['Field', 'Value', ...MODELS.map(({ name }) => `Default in ${name}`), 'Meaning'],
    Object.entries(commonConfigEntries).map(([name, schema]) => [
      code(name),
      valuesOf(schema),
      ...MODELS.map(({ defaultConfig }) => json(Reflect.get(defaultConfig, name))),
      named(fields, name).comment,
    ]),
  );
}

function switchTable(): string {
  return table(
    ['Switch', 'On in Kafka', 'Changed in', 'Meaning'],
    membersOf(declaration(SCHEMA, 'behaviour')).map(({ name, comment }) => {
      const rule = name as Rule;
      const isOn = (version: string | undefined) => version !== undefined && rulesOf(version)[rule];
      const firsts = KAFKA_VERSIONS.filter((one, at) => isOn(one) && !isOn(KAFKA_VERSIONS[at - 1]));
      const lasts = KAFKA_VERSIONS.filter((one, at) => isOn(one) && !isOn(KAFKA_VERSIONS[at + 1]));
      const ranges = firsts.map((first, at) => [...new Set([first, lasts[at]])].join(' to '));
      const isConstant = KAFKA_VERSIONS.every(isOn);
      return [code(name), ranges.join(', '), isConstant ? '' : releaseThatChanged(rule), comment];
    }),
  );
}

function clientTable(): string {
  const clients = [PRODUCER_DEFAULTS, CONSUMER_DEFAULTS].map(
    (defaults) => new Map<string, unknown>(Object.entries(defaults)),
  );
  const names = new Set(clients.flatMap((defaults) => [...defaults.keys()]));
  return table(
    ['Setting', 'Default of a producer', 'Default of a consumer'],
    [...names].map((name) => [
      code(name),
      ...clients.map((defaults) => (defaults.has(name) ? json(defaults.get(name)) : '')),
    ]),
  );
}
