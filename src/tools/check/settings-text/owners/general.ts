import { SETTING_MAX } from '../../settings';
import {
  BOOTSTRAP_KEY,
  OFFSETS_KEY,
  POOL_KEY,
  say,
  type Fact,
  type Owner,
  type Statement,
} from '../facts';
import { groupBy } from '#sim/core/group-by';
import { BITNAMI_CHART } from '../products';
import { releaseOf } from '../release';
import type { Line } from '../syntax/entry';
import type { Field } from '../syntax/fields';
import { runsKafka } from './nodes';
import { isOfBrokers, isOfOtherProgram } from './sections';
import type { Unit } from './units';

const LOG_DIRECTORY = /(?:kafka|kraft|data)/;
/** The end of a field's name, what it says, our name for it, and the value if the field's own does not matter. */
const RULES: readonly (readonly [RegExp, Fact, string, (string | null)?])[] = [
  [/\bspec\.kafka\.version$/, 'kafka', 'spec.kafka.version'],
  [/\bkafka-clients$|\bkafka\.clients(?:\.version)?$/, 'javaClient', 'kafka-clients'],
  [/(?:^|kafka\.)metadata\.version$/, 'protocol', 'metadata.version'],
  [/\beligible\.leader\.replicas\.version$/, 'elr', 'eligible.leader.replicas.version'],
  [/(?:^|\bkafka\.)rack\.topology\.key$/, 'rack', 'rack.topologyKey', null],
  [/\brack\.assignment\.|\brack\.command$/, 'rack', 'rackAssignment', null],
  [
    /\bzookeeper\.connect$|\b(?:spec|dependencies)\.(?:zookeeper\.|zk\.addresses)/,
    'zookeeper',
    'zookeeper.connect',
    'true',
  ],
  [/\bcontroller\.quorum\.voters$/, 'voters', 'controller.quorum.voters'],
  [/\bcontroller\.quorum\.bootstrap\.servers$/, 'voters', BOOTSTRAP_KEY],
  // Kafka 0.9 removed this key, but it stays in files that were copied.
  [/\breplica\.lag\.max\.messages$/, 'protocol', 'replica.lag.max.messages', '0.10'],
  [/\boffsets\.topic\.replication\.factor$/, 'offsetsReplicas', OFFSETS_KEY],
  [/\barchive$/, 'tools', 'image'],
];
/** The same where only one value says something. The pattern is matched against `name=value`. */
const SWITCHES: readonly (readonly [RegExp, Fact, string])[] = [
  [/\b(?:spec|kafka)\.storage\.(?:volumes\.#\d+\.)?type=ephemeral$/, 'ephemeral', 'storage.type'],
  [
    /^(?:kafka\.)?(?:broker\.|controller\.)?persistence\.enabled=(?:false|no|off)$/i,
    'ephemeral',
    'persistence.enabled',
  ],
  [new RegExp(String.raw`\btmpfs(?:\.#\d+)?=.*${LOG_DIRECTORY.source}`), 'ephemeral', 'tmpfs'],
  [/\bkraft\.enabled=false$/, 'zookeeper', 'kraft.enabled'],
  [/\bkraft\.enabled=true$|\bstrimzi\.io\/kraft=enabled$/, 'kraft', 'kraft'],
  [BITNAMI_CHART.keys, 'chart', 'values'],
];
const SUBNETS = /^(.*\b(?:client\.subnets|subnet\.ids))(\.#\d+)?/;

/** What a unit says about the whole cluster. Takes the fields that it understands out of `unread`. */
export function generalStatements(
  unit: Unit,
  part: { isClient: boolean; isManaged: boolean },
  unread: Set<Field>,
): Statement[] {
  const { fields, image, isContainer, kind } = unit;
  const isTool = isContainer ? !runsKafka(unit) : /^Kafka(?:Connect|Mirror)/.test(kind ?? '');
  const statements = fields.flatMap((field) => {
    const said = isTool ? [] : statementOf(field, part.isClient);
    const isReadElsewhere =
      part.isManaged && /^(?:client\.subnets|server\.properties)$/.test(field.word);
    if (said.length > 0 || isReadElsewhere) unread.delete(field);
    return said;
  });
  const roles = fields.filter(
    ({ name, value }) =>
      /\broles(?:\.#\d+)?$/.test(name) &&
      !name.includes('process') &&
      /^\W*(?:broker|controller)\b/.test(value ?? ''),
  );
  const pools =
    kind === null || kind === 'KafkaNodePool'
      ? [...groupBy(roles, ({ name }) => name.replace(/\.#\d+$/, '')).values()]
      : [];
  return [
    ...statements,
    ...(isTool ? [] : tmpfsVolumes(fields)),
    ...(image?.release ? say(isTool ? 'tools' : 'kafka', 'image', image.field, image.release) : []),
    ...pools.flatMap((pool) =>
      say('roles', 'spec.roles', pool[0], pool.map(({ value }) => value).join()),
    ),
    ...(isContainer ? [] : controllerCounts(unit, pools)),
    ...(part.isManaged ? managedStatements(fields) : []),
  ];
}

function statementOf(field: Field, isClient: boolean): Statement[] {
  const { name, word, value } = field;
  if (field.key === 'Kafka version')
    return say(isClient ? 'javaClient' : 'kafka', field.key, field);
  if (value === null || value === '' || value === 'null') return [];
  const rule = RULES.find(([pattern]) => pattern.test(name));
  if (rule) return say(rule[1], rule[2], field, rule[3]);
  const chosen = SWITCHES.find(([pattern]) => pattern.test(`${name}=${value.slice(0, 20)}`));
  if (chosen) return say(chosen[1], chosen[2], field, 'true');
  const release = releaseOf(value.replace(/^\["?/, ''), word.startsWith('confluent') || undefined);
  const isVersion =
    /^(?:(?!spring|reactor|confluent|alpakka|zio|strimzi)[a-z]+\.)?kafka\.versions?$|^confluent\.(?:package\.|platform\.)?version$/.test(
      word,
    ) || name === 'kafka.version';
  if (!isVersion || release === null || field.isReferenced) return [];
  return [
    ...say(word.endsWith('versions') ? 'tools' : 'kafka', 'kafka_version', field, release),
    // Amazon MSK names its versions so.
    ...(value.endsWith('.kraft') ? say('kraft', 'kafka_version', field, 'true') : []),
  ];
}

/** The number of controllers in Strimzi's node pools, Confluent's resource or Bitnami's chart. */
function controllerCounts(
  { fields, kind }: Unit,
  pools: readonly (readonly Field[])[],
): Statement[] {
  const ofPools = pools
    .filter((pool) => pool.some(({ value }) => value?.includes('controller')))
    .map(([first]) => first?.name.replace(/roles(?:\.#\d+)?$/, 'replicas'));
  return fields.flatMap((field) => {
    const { name, value } = field;
    if (value === '0') return [];
    if (ofPools.includes(name)) return say('voters', POOL_KEY, field);
    if (kind === 'KRaftController' && name === 'spec.replicas') return say('voters', kind, field);
    const isOfChart = /^(?:kafka\.)?controller\.replica\.count$/.test(name);
    return isOfChart ? say('voters', 'controller.replicaCount', field) : [];
  });
}

/** Compose's long form of `tmpfs`. */
function tmpfsVolumes(fields: readonly Field[]): Statement[] {
  const volumes = new Set(
    fields
      .filter(({ key, value }) => key === 'type' && value === 'tmpfs')
      .map(({ path }) => path.join()),
  );
  return fields
    .filter(
      ({ key, path, value }) =>
        key === 'target' &&
        volumes.has(path.join()) &&
        (value === null || LOG_DIRECTORY.test(value)),
    )
    .flatMap((field) => say('ephemeral', 'tmpfs', field, 'true'));
}

/** Amazon MSK needs two or three subnets in different zones, and the same number of brokers in each. */
function managedStatements(fields: readonly Field[]): Statement[] {
  const tiered = fields.find(({ word, value }) =>
    word === 'storage.mode' ? value !== 'LOCAL' : /\.tiered$|^express\./.test(value ?? ''),
  );
  const subnets = fields.filter(
    ({ name }) =>
      name.includes('subnet') &&
      SUBNETS.test(name) &&
      (name.includes('client') || /msk|kafka/.test(name)),
  );
  const zones = [...groupBy(subnets, ({ name }) => SUBNETS.exec(name)?.[1]).values()].flatMap(
    (list) => {
      const inline = /^\[(?!for )([^(*]*)\]$/.exec(list[0].value ?? '')?.[1];
      const items = new Set(
        list.map(({ name, line, key }) =>
          key === '' && SUBNETS.exec(name)?.[0] === name
            ? `${name} ${line}`
            : SUBNETS.exec(name)?.[0],
        ),
      );
      const count = inline?.split(',').filter((item) => item.trim()).length ?? items.size;
      return say(
        'zones',
        'client_subnets',
        list[0],
        count < 2 ? null : String(Math.min(count, SETTING_MAX.zones)),
      );
    },
  );
  const byBrokers = fields
    .filter(({ word, isFallback }) => word.endsWith('number.of.broker.nodes') && !isFallback)
    .flatMap((field) => {
      const fitting = [2, 3].filter((count) => Number(field.value) % count === 0);
      return fitting.length === 1
        ? say('zones', 'number_of_broker_nodes', field, fitting.join())
        : [];
    });
  const isOpen = byBrokers.length > 0 && zones.every(({ flaw }) => flaw);
  return [
    ...(isOpen ? byBrokers : zones),
    ...(tiered ? say('tiered', 'storage_mode', tiered, 'true') : []),
  ];
}

/** A broker's pod that has an `emptyDir` and no persistent volume. */
export function emptyDirOf(units: readonly Unit[], code: readonly Line[]): Owner[] {
  const line = code.find(({ text }) => /\bemptyDir"?:/.test(text))?.number;
  if (line === undefined || !units.some((unit) => unit.isContainer && runsKafka(unit))) return [];
  if (code.some(({ text }) => /volumeClaimTemplates|persistentVolumeClaim|hostPath/.test(text)))
    return [];
  return [
    {
      scope: 'general',
      line,
      statements: [{ fact: 'ephemeral', key: 'emptyDir', line, value: true }],
    },
  ];
}

/** A rule that keeps the brokers' pods in different zones. `owners` are those of the same document. */
export function spreadOf(fields: readonly Field[], owners: readonly Owner[]): Owner[] {
  const rule = fields.find((field) => {
    const { key, value, path, name } = field;
    if (key !== 'topologyKey' || !value?.endsWith('zone')) return false;
    if (/\bpod\.affinity\.(?:required|preferred)|zookeeper/.test(name) || isOfOtherProgram(field))
      return false;
    const end = path.findIndex((step) => /affinity|spread/i.test(step));
    return isOfBrokers(end < 0 ? path : path.slice(0, end));
  });
  const showsBrokers = owners.some(
    ({ scope, statements }) =>
      scope === 'node' ||
      scope === 'shared' ||
      statements.some(({ fact }) => fact === 'roles' || fact === 'chart'),
  );
  return rule && showsBrokers
    ? [{ scope: 'general', line: rule.line, statements: say('spread', rule.key, rule, 'true') }]
    : [];
}
