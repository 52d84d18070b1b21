import { kafkaVersionOf, SETTING_MAX, type CheckSettings } from '../settings';
import { assignmentsIn, leadingValue, type Assignment } from './assignments';
import { linesOf, type Level, type Line } from './lines';
import { releaseNamedIn, releaseOf } from './release';

/** What a text can say, and the type of each value. */
export interface Facts {
  readonly release: string;
  readonly replicas: number;
  /** Null if racks are on, but their names are filled in elsewhere. */
  readonly rack: string | null;
  readonly nodeId: number;
  readonly controllers: CheckSettings['controllers'];
  readonly minIsr: number;
  readonly acks: CheckSettings['acks'];
  readonly idempotence: boolean;
  readonly unclean: boolean;
}

export interface Place {
  /** Null for pasted text. */
  readonly file: string | null;
  readonly line: number;
}

/** Why a value cannot be used. The value itself is dropped, because a mistyped line may hold anything. */
export type Flaw = 'invalid' | 'placeholder' | 'misspelled';

export interface Finding<Fact extends keyof Facts = keyof Facts> {
  readonly fact: Fact;
  /** One of our own names for the key, never the text's. */
  readonly key: string;
  readonly result: { readonly value: Facts[Fact] } | { readonly flaw: Flaw };
  readonly level: Level;
  readonly owner: number;
  readonly place: Place;
}

const KEYS = {
  'default.replication.factor': 'replicas',
  'replication.factor': 'replicas',
  'min.insync.replicas': 'minIsr',
  'unclean.leader.election.enable': 'unclean',
  acks: 'acks',
  'enable.idempotence': 'idempotence',
  'process.roles': 'controllers',
  'broker.rack': 'rack',
  'node.id': 'nodeId',
  'broker.id': 'nodeId',
  'inter.broker.protocol.version': 'release',
} as const satisfies Record<string, keyof Facts>;
type Key = keyof typeof KEYS;

/** A producer's key under a framework's prefix, such as `spring.kafka.producer.acks`, or in librdkafka's spelling. */
const PRODUCER_KEY =
  /^(?!confluent\.)(?:(?:.+\.)?producer\.(?:override\.|properties\.)?|kafka\.|request\.required\.)(acks|enable\.idempotence)$/;

const count = (max: number) => (text: string) =>
  /^\+?\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max ? Number(text) : undefined;
const flag = (text: string) => (/^(?:true|false)$/i.test(text) ? /^t/i.test(text) : undefined);

/** Each returns undefined for a value that is not valid. */
const PARSERS: { readonly [Fact in keyof Facts]: (text: string) => Facts[Fact] | undefined } = {
  release(text) {
    const release = releaseOf(text);
    return release === null || kafkaVersionOf(release) === null ? undefined : release;
  },
  replicas: count(SETTING_MAX.replicas),
  minIsr: count(SETTING_MAX.minIsr),
  rack: (text) => text,
  nodeId: (text) => Number(text),
  controllers(text) {
    const roles = new Set(text.toLowerCase().match(/\w+/g));
    if (![...roles].every((role) => role === 'broker' || role === 'controller')) return undefined;
    return roles.size === 2 ? 'combined' : 'dedicated';
  },
  acks: (text) =>
    /^(?:all|-1)$/i.test(text) ? 'all' : text === '0' || text === '1' ? text : undefined,
  idempotence: flag,
  unclean: flag,
};

/** What a key says before its value is parsed. */
interface Statement extends Assignment {
  readonly fact: keyof Facts;
  readonly level?: Level;
  readonly isMisspelled?: boolean;
}

/** All that a text says about the checked settings, and nothing else of it. */
export function findSettings(text: string, file: string | null = null): Finding[] {
  const lines = linesOf(text);
  const statements = [
    ...assignmentsIn(lines, recognize).flatMap(keyStatement),
    ...assignmentsIn(lines, misspelled).map((found): Statement => ({
      ...found,
      fact: KEYS[found.key],
      isMisspelled: true,
    })),
    ...lines.flatMap((line, index) => structureStatement(line, index, lines) ?? []),
  ].sort((a, b) => a.line.number - b.line.number);
  const owners = new Map(statements.map(({ line }) => [line.owner, line.number]));
  return statements.map((statement) => ({
    fact: statement.fact,
    key: statement.key,
    result: resultOf(statement),
    level: statement.level ?? statement.line.level,
    owner: owners.get(statement.line.owner) ?? 0,
    place: { file, line: statement.line.number },
  }));
}

function resultOf({ fact, value, isMisspelled = false }: Statement): Finding['result'] {
  if (isMisspelled) return { flaw: 'misspelled' };
  if (value === null) return fact === 'rack' ? { value } : { flaw: 'placeholder' };
  const parsed = PARSERS[fact](value);
  return parsed === undefined ? { flaw: 'invalid' } : { value: parsed };
}

const KEY_NAMES = Object.keys(KEYS) as Key[];

function recognize(written: string): Key | null {
  const key = PRODUCER_KEY.exec(written)?.[1] ?? written;
  return KEY_NAMES.find((name) => name === key) ?? null;
}

/** Kafka silently ignores a key such as `min.in.sync.replicas`, which leaves the default in force. */
function misspelled(written: string): Key | null {
  const letters = (key: string) => key.replace(/[^a-z]|[sd]$/g, '');
  if (recognize(written) !== null) return null;
  const likely = ['min.insync.replicas', 'unclean.leader.election.enable'] as const;
  return likely.find((name) => letters(name) === letters(written)) ?? null;
}

function keyStatement(found: Assignment<Key>): Statement[] {
  const { key, value } = found;
  const fact = KEYS[key];
  // Logs print a key that is not set as null or as an empty list, and -1 asks for the broker's default.
  const isOptional = fact === 'rack' || fact === 'controllers' || fact === 'release';
  if (value === 'null' || (value === '' && isOptional)) return [];
  if (value === '-1' && (fact === 'replicas' || fact === 'nodeId')) return [];
  if (key === 'replication.factor') return [{ ...found, fact, level: 'topic' }];
  if (fact === 'release') return [{ ...found, fact, level: 'hint' }];
  const isProducer = fact === 'acks' || fact === 'idempotence';
  return [isProducer ? { ...found, fact, level: 'static' } : { ...found, fact }];
}

/** What a line says through its position in a resource or its wording, rather than through one of Kafka's keys. */
function structureStatement(line: Line, index: number, lines: readonly Line[]): Statement | null {
  const say = (fact: keyof Facts, key: string, value: string | null, level: Level = 'static') => ({
    fact,
    key,
    value,
    line,
    level,
  });
  const [, name, rest = ''] = /^[\s-]*["']?(\w+)["']?:\s*(.*)/.exec(line.text) ?? [];
  const value = leadingValue(rest);
  const literal = /^[${]/.test(value) ? null : value;
  const field = `${line.path.at(-1) ?? ''}.${name ?? ''}`;
  const nearby = () => lines.slice(Math.max(0, index - 3), index + 4);

  if (field === 'spec.replicas' && line.kind === 'KafkaTopic')
    return say('replicas', field, literal, 'topic');
  if (field === 'kafka.version' && line.path.includes('spec'))
    return say('release', 'spec.kafka.version', literal);
  if (field === 'rack.topologyKey') return say('rack', field, null);
  if (name === 'roles' && (line.kind === 'KafkaNodePool' || line.kind === null)) {
    const items = lines.slice(index + 1, index + 3).filter(({ path }) => path.at(-1) === 'roles');
    const roles = [rest, ...items.map(({ text }) => text)].join().match(/broker|controller/g);
    return roles === null ? null : say('controllers', 'spec.roles', roles.join());
  }
  // In Bitnami's chart, controllers are brokers too unless `controllerOnly` is set.
  if (field === 'controller.controllerOnly')
    return say('controllers', field, flag(value) === true ? 'controller' : 'broker,controller');
  if (field === 'controller.replicaCount' && value !== '0')
    return say('controllers', field, 'broker,controller', 'hint');
  if (field === 'image.tag' || name === 'imageTag') {
    const repository = nearby()
      .map(({ text }) => /(?:repository|image):\s*["']?([\w./-]+)/.exec(text)?.[1])
      .find(Boolean);
    const isMainImage = line.path.every((part) => part === 'image' || part === 'kafka');
    const release = releaseNamedIn(`${repository ?? (isMainImage ? 'kafka' : '')}:${value}`);
    return release === null ? null : say('release', 'image', release);
  }
  const logged = /\bKafka version ?: (\d\S*)/.exec(line.text)?.[1];
  if (logged !== undefined)
    return line.isClientLog ? null : say('release', 'Kafka version', logged);
  const replicas = /\bPartition: .*\bReplicas: (\d+(?:, ?\d+)*)/.exec(line.text)?.[1];
  if (replicas !== undefined && !/Adding Replicas: \d/.test(line.text))
    return say('replicas', 'Replicas', String(replicas.split(',').length), 'broker');
  const release = releaseNamedIn(line.text);
  if (release === null) return null;
  // A path such as /opt/kafka_2.13-3.7.0 may be that of the tools.
  return say('release', 'image', release, line.text.includes('kafka_2.') ? 'hint' : 'static');
}
