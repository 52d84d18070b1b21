/** The settings in the front matter. They are in one list, under Kafka's names where it has them. */
import { isEqual } from 'es-toolkit';
import { InputError } from '#base/input/input-error';
import type { ClusterConfig } from '#sim/core/model';
import { whole } from '#base/input/schemas';
import { BASES, type Base } from '#documents/migrations/bases';
import { commonConfigEntries } from '#sim/models/common/config';
import { modelOf } from '#sim/models/index';
import { initialClients } from '#sim/models/kafka/client-schemas';
import { CONSUMER_DEFAULTS, PRODUCER_DEFAULTS } from '#sim/models/kafka/commands/client-settings';
import { configSchema } from '#sim/models/kafka/config-schema';
import { settingsOf } from '#sim/models/kafka/defaults';
import { fieldOfKafkaName, KAFKA_NAMES, kafkaNameOf } from '../config-shorthand';
import { isObject, type Fields } from '#sim/core/fields';
import { matchingName } from '../names';
import { fieldOf, readField } from '../normalize';
import { completeConfig, readConfig } from '../run-config';
import { isTime } from './line-shape';
import t from '#texts/markdown-errors';
import { quantityOf, timeText } from './quantity';
import { errorAt, readingLine } from './source-lines';
import { isNearMiss, unknownName } from './unknown-name';
import { nodeValueOf } from './write-yaml';
import { fieldOfNode, type Node, type Reading } from './yaml';

const KAFKA = configSchema.entries.kafka.wrapped.entries;
const COMMON = Object.keys(commonConfigEntries);
const FACTOR = ['replication.factor', 'default.replication.factor'];
const CLIENTS = ['producers', 'consumers'] as const;

/** The names of each part of a configuration, by its path. `startMs` is in two, and means the first. */
const PARTS = new Map<string, readonly string[]>([
  ['config', COMMON],
  ['config.kafka', [...Object.keys(KAFKA), ...KAFKA_NAMES, ...FACTOR, 'zookeeper']],
  ['config.kafka.behaviour', Object.keys(KAFKA.behaviour.entries)],
  ['config.clients', CLIENTS],
]);

/** Kafka's settings that are modelled but are not settings of the cluster here, with an example of what to write. */
const ELSEWHERE: readonly (readonly [
  names: readonly string[],
  advice: (name: string) => string,
])[] = [
  [['acks'], () => t().inRunBlock('produce a acks=1')],
  [
    ['retention.ms', 'log.retention.ms', 'log.retention.hours'],
    () => t().inRunBlock('alterConfig retention.ms 60s'),
  ],
  [
    ['num.partitions', 'partitions', 'topic'],
    () => t().inFrontMatter('topics: [{name: orders, partitions: 3}]'),
  ],
  [
    ['controllers', 'process.roles'],
    () => t().inFrontMatter('voters: [{broker: 1}, {broker: 2}, {broker: 3}]'),
  ],
  [['broker.rack'], () => t().inFrontMatter('zones: [a, b, c]')],
  [Object.keys(PRODUCER_DEFAULTS), (name) => t().inFrontMatter(`producers: app ${name}=…`)],
  [
    [...Object.keys(CONSUMER_DEFAULTS), 'client.rack'],
    (name) => t().inFrontMatter(`consumers: app ${name}=…`),
  ],
];

/**
 * The complete configuration, not yet validated. `otherNames` are the other fields of the front matter. Throws FileError,
 * or InputError with a path that `reading` knows.
 */
export function configOf(
  settings: ReadonlyMap<string, Node>,
  base: Base | undefined,
  { otherNames, ...reading }: Reading & { otherNames: readonly string[] },
): unknown {
  const isKafka = reading.modelId === 'kafka';
  const parts = [...PARTS].slice(0, isKafka ? undefined : 1);
  const kafka: Record<string, unknown> = {};
  const config: Record<string, unknown> = isKafka ? { kafka } : {};
  for (const [given, node] of settings) {
    const key = /^kafka$/i.test(given) ? 'version' : given.replace(/^kafka\./i, '');
    const candidates = key === given ? parts : parts.slice(1);
    const [path, names = []] = candidates.find(([, own]) => matchingName(key, own)) ?? [];
    const name = matchingName(key, names);
    if (path === undefined || name === undefined) {
      const known = [...otherNames, ...parts.flatMap(([, own]) => own.map(kafkaNameOf))];
      throw errorAt(node.line, unknownSetting(given, known, isKafka));
    }
    reading.lines.add(`${path}.${name}`, node.line, given);
    const field = fieldOfKafkaName(name);
    if (field !== undefined) reading.lines.add(`${path}.${field}`, node.line, given);
    const { value } = node;
    if (name === 'producers' || name === 'consumers') {
      const clients = fieldOfNode(
        initialClients.entries[name],
        clientsIn(node),
        `${path}.${name}`,
        reading,
      );
      config['clients'] = {
        producers: [],
        consumers: [],
        ...(config['clients'] as Fields),
        [name]: clients,
      };
    } else if (path.endsWith('behaviour')) {
      kafka['behaviour'] = { ...(kafka['behaviour'] as Fields), [name]: value };
    } else if (FACTOR.includes(name)) {
      if (['topics', 'replicas'].some((other) => matchingName(other, [...settings.keys()])))
        throw errorAt(
          node.line,
          t().inFrontMatter('topics: [{name: orders, replication.factor: 2}]'),
        );
      const brokers = fieldOf(
        Object.fromEntries([...settings].map(([each, one]) => [each, one.value])),
        'brokers',
      );
      kafka['replicas'] = readingLine(node.line, () => replicasOf(value, brokers ?? 3));
    } else (path === 'config' ? config : kafka)[name] = settingValue(name, value);
  }
  return completeConfig(
    modelOf(reading.modelId),
    config,
    originOf(base ?? usualBase(reading.modelId)),
  );
}

/** Whether a key is a setting, or is meant to be one. */
export function looksLikeSetting(key: string): boolean {
  const names = [...PARTS.values(), ...ELSEWHERE.map(([own]) => own), ['kafka']].flat();
  return /^\w+(\.\w+)+$/.test(key) || isNearMiss(key, names);
}

/** Several clients on one line, as in `one acks=1, two acks=all`, become a list. */
function clientsIn(node: Node): Node {
  if (typeof node.value !== 'string' || /["'“]/.test(node.value)) return node;
  const value = node.value.split(/, +(?=[a-z][\w-]* +[\w.]+=)/i);
  const parts = value.map((each, at) => [String(at), { ...node, value: each }] as const);
  return { ...node, value, parts: new Map(parts) };
}

function settingValue(name: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (isTime(name) && quantityOf(value) !== null) return quantityOf(value)?.value;
  return /^[\w-]+( *, *[\w-]+)+$/.test(value) ? value.split(/ *, */) : value;
}

function replicasOf(factor: unknown, brokers: unknown): readonly unknown[] {
  const listed = settingValue('brokers', brokers);
  const count = readField(whole(1, 100), factor, '');
  const ids: readonly unknown[] = Array.isArray(listed)
    ? listed
    : Array.from({ length: Math.min(100, Number(listed)) }, (_, at) => at + 1);
  if (count > ids.length) throw new InputError('', t().tooFewBrokers(count));
  return ids.slice(0, count);
}

function unknownSetting(given: string, known: readonly string[], isKafka: boolean): string {
  const [names = [], advice] = ELSEWHERE.find(([own]) => isKafka && matchingName(given, own)) ?? [];
  return (
    advice?.(matchingName(given, names) ?? given) ?? unknownName('setting', given, known).reason
  );
}

function originOf({ config, version }: Base) {
  return { base: config, version };
}

/** The base of a document that names none. */
function usualBase(modelId: string): Base {
  const base = BASES.find((each) => each.modelId === modelId);
  if (base === undefined) throw new Error(`The model ${modelId} has no base.`);
  return base;
}

/** The base and the settings that give a configuration. */
export function settingsFor(modelId: string, config: ClusterConfig): Fields {
  const { version } = settingsOf(config);
  const named = version === undefined ? {} : { kafka: version };
  const base = usualBase(modelId);
  const typed = { brokers: config.brokers, ...named };
  const from = readConfig(modelOf(modelId), typed, originOf(base));
  const differences = differencesOf({ ...from, brokers: base.config.brokers }, config);
  return { base: base.name, ...named, ...differences };
}

function differencesOf(from: Fields, to: Fields, prefix = ''): Fields {
  const found: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(to)) {
    const old = from[key];
    if (isEqual(value, old)) continue;
    if (isObject(old) && isObject(value)) {
      Object.assign(found, differencesOf(old, value, 'kafka.'));
    } else if (key === 'clients' && isObject(value)) {
      const used = CLIENTS.filter((name) => !isEqual(value[name], []));
      for (const name of used.length > 0 ? used : CLIENTS)
        found[name] = nodeValueOf(initialClients.entries[name], value[name], name);
    } else
      found[COMMON.includes(key) ? prefix + kafkaNameOf(key) : kafkaNameOf(key)] = spelled(
        key,
        value,
      );
  }
  return found;
}

function spelled(key: string, value: unknown): unknown {
  if (key === 'brokers' && Array.isArray(value) && value.every((id, at) => id === at + 1))
    return value.length;
  if (key === 'topics' && Array.isArray(value))
    return value.map((topic: Fields) =>
      Object.fromEntries(Object.entries(topic).map(([name, each]) => [kafkaNameOf(name), each])),
    );
  return typeof value === 'number' && isTime(key) ? timeText(value) : value;
}
