import type { Draft } from '#sim/core/draft';
import type { BrokerId } from '#base/ids';
import type { FieldProblem, FieldValues } from '../common/command-definition';
import {
  commonFields,
  numberField,
  parseCommonFields,
  parseNumber,
  parseNumbers,
  startField,
  type ConfigField,
  type ConfigForm,
} from '../common/config-form';
import type { KafkaConfig, KafkaSettings } from './config-schema';
import { kafkaDefaults, settingsOf } from './defaults';
import { logDirsField, parseLogDirs } from './disks/log-dirs-form';
import checks from '#texts/config-checks';
import t from '#texts/kafka-config';
import replicaCommands from '#texts/replica-commands';
import { parseTopics, topicFields, withTopicSettings } from './topics/topics-form';
import { defaultFieldsOf } from './version-fields';
import {
  isKnownVersion,
  KAFKA_VERSIONS,
  nearestVersion,
  parseVersion,
  rulesOf,
  versionOf,
  versionSettings,
} from './versions';
import { parsePlacement, placementFields } from './zones/placement-form';

export const configForm: ConfigForm<KafkaConfig> = {
  fields: (config) => [
    ...commonFields(withTopicSettings(config)),
    numberField(config, 'replicaLagTimeMaxMs', {
      label: 'replica.lag.time.max.ms',
      hint: t().lagTimeHint,
    }),
    ...topicFields(config),
    ...settingsFields(settingsOf(withTopicSettings(config)), config.brokers),
    startField(config, { hint: t().startHint, group: t().displayGroup }),
  ],
  parse(values, base) {
    const shown = withTopicSettings(base);
    const common = parseCommonFields(values, shown);
    if ('problem' in common) return common;
    const own = parseSettings(values, {
      brokers: common.config.brokers,
      before: settingsOf(shown),
    });
    if ('problem' in own) return own;
    const placed = parsePlacement(values, { ...common.config, kafka: own.kafka }, base);
    if ('problem' in placed) return placed;
    const parsed = parseTopics(values, { ...common.config, kafka: placed.kafka }, base);
    if ('problem' in parsed) return parsed;
    const kafka = parseLogDirs(values, parsed.config, base);
    return { config: { ...parsed.config, kafka } };
  },
  following({ generation = MIXED }, base) {
    if (generation === MIXED) return {};
    const before = defaultFieldsOf(versionOf(settingsOf(base)).version);
    const starts = new Map(configForm.fields(base).map(({ name, start }) => [name, start]));
    const after = Object.entries(defaultFieldsOf(generation));
    return Object.fromEntries(after.filter(([name]) => starts.get(name) === before[name]));
  },
};

/** Settings that are one whole number: field, label, hint. */
const numberFields = () =>
  [
    ['brokerSessionTimeoutMs', 'broker.session.timeout.ms', t().sessionTimeoutHint],
    ['brokerHeartbeatIntervalMs', 'broker.heartbeat.interval.ms', ''],
    ['replicaFetchWaitMaxMs', 'replica.fetch.wait.max.ms', t().fetchWaitHint],
    ['replicaFetchBackoffMs', 'replica.fetch.backoff.ms', t().fetchBackoffHint],
    ['replicaSocketTimeoutMs', 'replica.socket.timeout.ms', t().socketTimeoutHint],
    ['linkMs', t().linkDelayLabel, t().linkDelayHint],
    ['commitMs', t().commitDelayLabel, t().commitDelayHint],
    ['jitterMs', t().jitterLabel, t().jitterHint],
    ['seed', t().seedLabel, t().seedHint],
  ] as const satisfies readonly (readonly [keyof KafkaSettings, string, string])[];

/** Fields above the delays: how long Kafka waits for something. */
const TIMES: ReadonlySet<string> = new Set([
  'brokerSessionTimeoutMs',
  'brokerHeartbeatIntervalMs',
  'replicaFetchWaitMaxMs',
  'replicaFetchBackoffMs',
  'replicaSocketTimeoutMs',
]);

const SWITCH = [
  { value: 'false', label: 'false' },
  { value: 'true', label: 'true' },
];

/** The ELR as it is in the chosen version. */
const asUsual = () => ({ value: '', label: t().versionDefault });

const MIXED = 'mixed';

/** The version whose rules a run has, or {@link MIXED}. The ELR is a setting of its own. */
function chosenVersion({ behaviour, ...settings }: KafkaSettings): string {
  const named = [behaviour.eligibleLeaderReplicas, !behaviour.eligibleLeaderReplicas].map(
    (eligibleLeaderReplicas) =>
      versionOf({ ...settings, behaviour: { ...behaviour, eligibleLeaderReplicas } }),
  );
  return named.find(({ changedRules }) => changedRules === 0)?.version ?? MIXED;
}

/** The settings with the rules of the version that was chosen. They stay as they are if that is their own version. */
function withVersion(settings: KafkaSettings, typed: string): KafkaSettings | FieldProblem {
  if (typed === MIXED || typed === chosenVersion(settings)) return settings;
  const version = parseVersion(typed);
  if (version === null || !isKnownVersion(version)) {
    const nearest = nearestVersion(version ?? '99');
    return { field: 'generation', reason: checks().unknownVersion(typed, nearest) };
  }
  const unnamed: Draft<KafkaSettings> = { ...settings };
  delete unnamed.version;
  return { ...unnamed, ...versionSettings(version) };
}

/** The inputs of Kafka's own settings, filled with `config`. */
function settingsFields(
  config: KafkaSettings,
  brokers: readonly BrokerId[],
): readonly ConfigField[] {
  const version = chosenVersion(config);
  const hasUsualElr =
    version !== MIXED &&
    rulesOf(version).eligibleLeaderReplicas === config.behaviour.eligibleLeaderReplicas;
  const delays = kafkaDefaults(brokers).metadataMs.join(', ');
  const metadata = config.metadataMs.join(', ');
  const toggle = (name: string, label: string, of: { on: boolean; hint: string }): ConfigField => ({
    name: `kafka.${name}`,
    label,
    start: String(of.on),
    hint: of.hint,
    group: '',
    choices: SWITCH,
  });
  const timesFirst = numberFields().toSorted(
    ([one], [other]) => Number(TIMES.has(other)) - Number(TIMES.has(one)),
  );
  const numbers = timesFirst.map(([name, label, hint]): ConfigField => ({
    name: `kafka.${name}`,
    label,
    start: String(config[name]),
    hint,
    group: TIMES.has(name) ? t().timesGroup : t().delaysGroup,
    choices: [],
  }));
  const assignment = {
    name: 'kafka.replicas',
    label: replicaCommands().replicasLabel,
    start: config.replicas.join() === brokers.join() ? '' : config.replicas.join(', '),
    hint: replicaCommands().assignmentHint,
    group: '',
    choices: [],
  };
  return [
    ...(config.topics === undefined ? [assignment] : []),
    toggle('uncleanLeaderElection', 'unclean.leader.election.enable', {
      on: config.uncleanLeaderElection,
      hint: t().uncleanElectionHint,
    }),
    toggle('autoLeaderRebalance', 'auto.leader.rebalance.enable', {
      on: config.autoLeaderRebalance,
      hint: t().autoRebalanceHint,
    }),
    {
      name: 'generation',
      label: t().versionLabel,
      start: version,
      hint: t().versionHint,
      group: '',
      choices: [...new Set([...KAFKA_VERSIONS.toReversed(), version])].map((value) => ({
        value,
        label: value === MIXED ? t().mixedVersion : value,
      })),
    },
    {
      ...toggle('behaviour.eligibleLeaderReplicas', t().elrLabel, {
        on: config.behaviour.eligibleLeaderReplicas,
        hint: t().elrHint,
      }),
      start: hasUsualElr ? asUsual().value : String(config.behaviour.eligibleLeaderReplicas),
      choices: [asUsual(), ...SWITCH],
    },
    ...placementFields(config, brokers),
    {
      ...toggle('rackAwareReplicaSelector', 'replica.selector.class', {
        on: config.rackAwareReplicaSelector ?? false,
        hint: t().replicaSelectorHint,
      }),
      choices: [
        { value: 'false', label: t().noReplicaSelector },
        { value: 'true', label: 'RackAwareReplicaSelector' },
      ],
    },
    logDirsField(config),
    ...numbers,
    {
      name: 'kafka.metadataMs',
      label: t().metadataDelaysLabel,
      start: metadata === delays ? '' : metadata,
      hint: t().metadataDelaysHint(delays),
      group: t().delaysGroup,
      choices: [],
    },
    {
      ...toggle('showRoutine', t().backgroundTrafficLabel, {
        on: config.showRoutine,
        hint: t().backgroundTrafficHint,
      }),
      group: t().displayGroup,
    },
  ];
}

/** Kafka's settings as they were typed, or the first input that is no whole number. The rest is as `before`. */
function parseSettings(
  values: FieldValues,
  { brokers, before }: { brokers: readonly BrokerId[]; before: KafkaSettings },
): { kafka: KafkaSettings } | { problem: FieldProblem } {
  const numbers: Partial<Record<ReturnType<typeof numberFields>[number][0], number>> = {};
  for (const [name] of numberFields()) {
    const parsed = parseNumber(`kafka.${name}`, values[`kafka.${name}`] ?? String(before[name]));
    if ('problem' in parsed) return parsed;
    numbers[name] = parsed.number;
  }
  const typed = (values['kafka.metadataMs'] ?? '').trim();
  const delays =
    typed === ''
      ? { numbers: kafkaDefaults(brokers).metadataMs }
      : parseNumbers('kafka.metadataMs', typed);
  if ('problem' in delays) return delays;
  const assigned = (values['kafka.replicas'] ?? '').trim();
  const replicas =
    assigned === '' ? { numbers: brokers } : parseNumbers('kafka.replicas', assigned);
  if ('problem' in replicas) return replicas;
  const isOn = (name: string, otherwise: boolean): boolean => {
    const value = values[`kafka.${name}`] ?? '';
    return value === '' ? otherwise : value === 'true';
  };
  const typedVersion = values['generation'] ?? MIXED;
  const versioned = withVersion(before, typedVersion);
  if ('reason' in versioned) return { problem: versioned };
  const usual = typedVersion === MIXED ? before.behaviour : rulesOf(typedVersion);
  const hadSelector = before.rackAwareReplicaSelector ?? false;
  const rackAwareReplicaSelector = isOn('rackAwareReplicaSelector', hadSelector);
  return {
    kafka: {
      ...versioned,
      ...numbers,
      autoLeaderRebalance: isOn('autoLeaderRebalance', before.autoLeaderRebalance),
      ...(rackAwareReplicaSelector === hadSelector ? {} : { rackAwareReplicaSelector }),
      metadataMs: delays.numbers,
      replicas: replicas.numbers,
      uncleanLeaderElection: isOn('uncleanLeaderElection', before.uncleanLeaderElection),
      showRoutine: isOn('showRoutine', before.showRoutine),
      behaviour: {
        ...versioned.behaviour,
        eligibleLeaderReplicas: isOn(
          'behaviour.eligibleLeaderReplicas',
          usual.eligibleLeaderReplicas,
        ),
      },
    },
  };
}
