import type { Command, CommandOf } from '../../../../core/command';
import type { ClusterConfig } from '../../../../core/model';
import type { ClusterView } from '../../../../core/view';
import { modelOf } from '../../../../models';
import { configFormOf } from '../../../../models/config-forms';
import type { FieldValues } from '../../../../models/common/command-definition';
import { splitPartitionName } from '../../../../core/partition-name';
import type { LiveTopic } from '../../../../worker/protocol';
import { liveSandbox as t } from '../messages/live-sandbox';
import { newSandbox, withKeys } from '../new-sandbox';

type View = ClusterView<unknown>;

/** A cluster to start. */
export interface Cluster {
  readonly modelId: string;
  readonly config: ClusterConfig;
}

/** What the settings are read from. In the cluster view, `view` is that of any one partition. */
export interface ShownFrame {
  readonly view: View;
  readonly topics?: readonly LiveTopic[];
  readonly partition?: string;
}

/** The topic that the bar shows and changes. */
interface ShownTopic extends Omit<LiveTopic, 'name' | 'partitions'> {
  /** Absent unless the run has several topics. */
  readonly name?: string;
}

/** Makes the change that starts a new cluster with other values in its configuration form. */
type Restart = (changes: FieldValues) => () => Cluster;

/** One button of the settings bar. */
export interface Setting {
  readonly id:
    | 'version'
    | 'partitions'
    | 'brokers'
    | 'replicas'
    | 'zones'
    | 'minIsr'
    | 'acks'
    | 'unclean'
    | 'rate';
  readonly label: string;
  /** The heading of its menu. */
  readonly title: string;
  readonly choices: readonly {
    readonly label: string;
    readonly isCurrent: boolean;
    /** A command where Kafka can change the setting while it runs, and otherwise a new cluster. */
    readonly change: Command | (() => Cluster);
  }[];
}

const REPLICA_COUNTS = [1, 2, 3, 4, 5, 6];
const PARTITION_COUNTS = [1, 2, 3, 4, 6, 8, 12];
const ZONE_NAMES = ['a', 'b', 'c'];
const ZONE_COUNTS = [3, 2, 1];
const SEND_INTERVALS_MS = [0, 2_000, 1_000, 200, 50];
export const ACKS = ['all', '1', '0'];

/** The configuration that starts a new cluster with the settings that are in effect now. */
export function currentConfig(
  run: Cluster,
  frame: ShownFrame,
  changes: FieldValues = {},
): ClusterConfig {
  const { modelId } = run;
  const { view, topics = [] } = frame;
  const config = withCurrentClients(withLiveTopics(run.config, topics), view);
  const ofOnlyTopic = topicsOf(config).length < 2 && {
    minInsyncReplicas: String(view.settings.minInsyncReplicas),
    'kafka.uncleanLeaderElection': String(view.controller?.uncleanLeaderElection ?? false),
  };
  const parsed = parseChanges({ modelId, config }, { ...ofOnlyTopic, ...changes });
  return withKeys(modelId, 'config' in parsed ? parsed.config : config, config);
}

function topicsOf(config: ClusterConfig) {
  return 'kafka' in config ? (config.kafka.topics ?? []) : [];
}

/** The form applies a setting to all topics, so with several, each gets its own here. */
function withLiveTopics(config: ClusterConfig, live: readonly LiveTopic[]): ClusterConfig {
  if (!('kafka' in config) || live.length < 2) return config;
  const topics = topicsOf(config).map((topic, index) => {
    const { minInsyncReplicas, uncleanLeaderElection = false } = live[index] ?? topic;
    return { ...topic, minInsyncReplicas, uncleanLeaderElection };
  });
  return { ...config, kafka: { ...config.kafka, topics } };
}

/** Places the replicas of these topics again. Their replication factor and min.insync.replicas are capped to fit. */
function withPlaced(config: ClusterConfig, placed: readonly LiveTopic[]): ClusterConfig {
  if (!('kafka' in config)) return config;
  const topics = topicsOf(config).map((topic) => {
    const live = placed.find(({ name }) => name === topic.name);
    if (live === undefined) return topic;
    const replicationFactor = Math.min(live.replicationFactor, config.brokers.length);
    const minInsyncReplicas = Math.min(live.minInsyncReplicas, replicationFactor);
    return { ...live, minInsyncReplicas, replicationFactor };
  });
  return { ...config, kafka: { ...config.kafka, topics, startAtRest: true } };
}

/** That of the open partition, or else the first. */
export function shownTopic({ view, topics = [], partition = '' }: ShownFrame): ShownTopic {
  const open = splitPartitionName(partition)?.topic;
  const live = topics.find(({ name }) => name === open) ?? topics[0];
  if (live !== undefined && topics.length > 1) return live;
  return {
    minInsyncReplicas: view.settings.minInsyncReplicas,
    uncleanLeaderElection: view.controller?.uncleanLeaderElection ?? false,
    replicationFactor: live?.replicationFactor ?? view.partition.replicas.length,
  };
}

function labelFor({ name }: ShownTopic, label: string): string {
  return name === undefined ? label : t().ofTopic(name, label);
}

function alterConfig(
  topic: ShownTopic,
  name: CommandOf<'alterConfig'>['name'],
  value: number,
): Command {
  return {
    type: 'alterConfig',
    name,
    value,
    ...(topic.name !== undefined && { topic: topic.name }),
  };
}

function parseChanges({ modelId, config }: Cluster, changes: FieldValues) {
  const configForm = configFormOf(modelId);
  const starts = configForm.fields(config).map(({ name, start }) => [name, start] as const);
  return configForm.parse({ ...Object.fromEntries(starts), ...changes }, config);
}

function withCurrentClients(cluster: ClusterConfig, view: View): ClusterConfig {
  if (view.clients === undefined) return cluster;
  const { producers, consumers, otherConsumers = [] } = view.clients;
  const clients = {
    producers: producers.map(({ name, config, intervalMs, topic, keys }) => ({
      client: name,
      config,
      intervalMs,
      ...(topic !== undefined && { topic }),
      ...(keys !== undefined && { keys }),
    })),
    consumers: [...consumers, ...otherConsumers].map(({ name, config, polling, target }) => ({
      client: name,
      config,
      polling,
      ...target,
    })),
  };
  return { ...cluster, clients };
}

/** The settings bar of a run at one frame. */
export function settingsOf(run: Cluster, frame: ShownFrame): readonly Setting[] {
  const restart = (changes: FieldValues) => (): Cluster => ({
    modelId: run.modelId,
    config: currentConfig(run, frame, changes),
  });
  const topic = shownTopic(frame);
  const { minInsyncReplicas, replicationFactor } = topic;
  const { view } = frame;
  const { controller } = view;
  return [
    versionSetting(run, restart),
    ...sizeSettings(run, frame, restart),
    ...(controller === null ? [] : [zonesSetting(view, restart)]),
    {
      id: 'minIsr',
      label: labelFor(topic, `min.insync.replicas=${minInsyncReplicas}`),
      title: controller === null ? t().startsNewCluster : t().changesTopic,
      choices: REPLICA_COUNTS.slice(0, replicationFactor).map((value) => ({
        label: `min.insync.replicas=${value}`,
        isCurrent: value === minInsyncReplicas,
        change:
          controller === null
            ? restart({ minInsyncReplicas: String(value) })
            : alterConfig(topic, 'min.insync.replicas', value),
      })),
    },
    ...(controller === null ? [] : [uncleanSetting(topic)]),
    ...producerSettings(view),
  ];
}

function versionSetting(run: Cluster, restart: Restart): Setting {
  const versionField = ({ modelId, config }: Cluster) =>
    configFormOf(modelId)
      .fields(config)
      .find(({ name }) => name === 'generation');
  const field = versionField(run);
  const mini = {
    label: modelOf('minikafka').name,
    isCurrent: field === undefined,
    change: () => newSandbox('minikafka'),
  };
  const versions =
    field === undefined
      ? [
          {
            label: `Kafka ${versionField(newSandbox())?.start ?? ''}`,
            isCurrent: false,
            change: () => newSandbox(),
          },
        ]
      : field.choices.map(({ value, label }) => ({
          label: label === value ? `Kafka ${value}` : label,
          isCurrent: value === field.start,
          change: restart({ generation: value, 'kafka.behaviour.eligibleLeaderReplicas': '' }),
        }));
  const choices = [...versions, mini];
  const label = (choices.find(({ isCurrent }) => isCurrent) ?? mini).label;
  return { id: 'version', label, title: t().startsNewCluster, choices };
}

/** With one partition, the number of brokers follows from that of the replicas. */
function sizeSettings(run: Cluster, frame: ShownFrame, restart: Restart): readonly Setting[] {
  const { view, topics = [] } = frame;
  const fields = configFormOf(run.modelId).fields(run.config);
  const field = fields.find(({ name }) => name === 'kafka.partitions');
  if (field === undefined) return [replicasSetting(view, restart)];
  const partitions = Number(field.start);
  const topic = shownTopic(frame);
  const [brokers, replicas] = [view.brokers.length, topic.replicationFactor];
  const hasTopics = topics.length > 1;
  const sized = (size: { partitions?: number; brokers?: number; replicas?: number }) => {
    const count = size.brokers ?? Math.max(brokers, size.replicas ?? 0);
    const factor = Math.min(count, size.replicas ?? replicas);
    const ofBrokers = count !== brokers && { brokers: idsUpTo(count), 'kafka.metadataMs': '' };
    if (hasTopics) {
      const placed = topics
        .filter(({ name }) => name === topic.name || count !== brokers)
        .map((each) => (each.name === topic.name ? { ...each, replicationFactor: factor } : each));
      // The form has one replication factor for all topics, and rejects one that exceeds the brokers.
      const changes = ofBrokers === false ? {} : { ...ofBrokers, 'kafka.replicationFactor': '' };
      return () => ({
        modelId: run.modelId,
        config: withPlaced(currentConfig(run, frame, changes), placed),
      });
    }
    return restart({
      ...ofBrokers,
      ...(factor < view.settings.minInsyncReplicas && { minInsyncReplicas: String(factor) }),
      'kafka.replicas': '',
      'kafka.partitions': String(size.partitions ?? partitions),
      'kafka.replicationFactor': String(factor),
    });
  };
  // With several topics, a new number of partitions must leave each topic a partition and its own replication factor.
  const resized = (count: number) => ({ 'kafka.partitions': String(count) });
  const partitionCounts = PARTITION_COUNTS.filter(
    (count) => !hasTopics || 'config' in parseChanges(run, resized(count)),
  );
  const setting = (id: 'partitions' | 'brokers' | 'replicas', current: number): Setting => ({
    id,
    label: id === 'replicas' ? labelFor(topic, t()[id](current)) : t()[id](current),
    title: t().startsNewCluster,
    choices: (id === 'partitions' ? partitionCounts : REPLICA_COUNTS).map((count) => ({
      label: t()[id](count),
      isCurrent: count === current,
      change: id === 'partitions' && hasTopics ? restart(resized(count)) : sized({ [id]: count }),
    })),
  });
  return [
    setting('partitions', partitions),
    ...(partitions === 1
      ? [replicasSetting(view, restart)]
      : [setting('brokers', brokers), setting('replicas', replicas)]),
  ];
}

function idsUpTo(count: number): string {
  return REPLICA_COUNTS.slice(0, count).join();
}

function replicasSetting(view: View, restart: Restart): Setting {
  const current = view.partition.replicas.length;
  const hasSpare = view.brokers.length > current;
  const choice = (replicas: number, withSpare: boolean) => ({
    label: withSpare ? t().withSpareBroker(t().replicas(replicas)) : t().replicas(replicas),
    isCurrent: replicas === current && withSpare === hasSpare,
    change: restart({
      brokers: idsUpTo(withSpare ? replicas + 1 : replicas),
      minInsyncReplicas: String(Math.min(replicas, view.settings.minInsyncReplicas)),
      'kafka.metadataMs': '',
      'kafka.replicas': withSpare ? idsUpTo(replicas) : '',
    }),
  });
  const canReassign = view.controller !== null && current < REPLICA_COUNTS.length;
  return {
    id: 'replicas',
    label: t().replicas(current),
    title: t().startsNewCluster,
    choices: [
      ...REPLICA_COUNTS.map((count) => choice(count, false)),
      ...(canReassign ? [choice(current, true)] : []),
    ],
  };
}

function zonesSetting(view: View, restart: Restart): Setting {
  const count = view.zones?.length ?? 0;
  const voters = view.quorum?.voters ?? [];
  const current = voters.some(({ broker }) => broker === null) ? 'dedicated' : 'combined';
  const choices = (['dedicated', 'combined'] as const).flatMap((controllers) =>
    ZONE_COUNTS.map((zones) => ({
      label: t()[`${controllers}In`](zones),
      isCurrent: zones === count && voters.length > 0 && controllers === current,
      change: restart({
        'kafka.zones': ZONE_NAMES.slice(0, zones).join(),
        'kafka.voters': controllers,
      }),
    })),
  );
  const none = {
    label: t().zones(0),
    isCurrent: count === 0 && voters.length === 0,
    change: restart({ 'kafka.zones': '', 'kafka.voters': '' }),
  };
  return {
    id: 'zones',
    label: t().zones(count),
    title: t().startsNewCluster,
    choices: [none, ...choices],
  };
}

function uncleanSetting(topic: ShownTopic): Setting {
  const isOn = topic.uncleanLeaderElection;
  const labelOf = (on: boolean): string => (on ? t().uncleanOn : t().uncleanOff);
  return {
    id: 'unclean',
    label: labelFor(topic, labelOf(isOn)),
    title: 'unclean.leader.election.enable',
    choices: [false, true].map((on) => ({
      label: labelOf(on),
      isCurrent: on === isOn,
      change: alterConfig(topic, 'unclean.leader.election.enable', Number(on)),
    })),
  };
}

function producerSettings(view: View): readonly Setting[] {
  const producer = view.clients?.producers[0];
  if (producer === undefined) return [];
  const command = { type: 'configureProducer', client: producer.name } as const;
  const current = String(producer.settings['acks']);
  return [
    {
      id: 'acks',
      label: `acks=${current}`,
      title: t().changesProducer,
      choices: ACKS.map((acks) => ({
        label: `acks=${acks}`,
        isCurrent: acks === current,
        change: { ...command, config: { ...producer.config, acks } },
      })),
    },
    {
      id: 'rate',
      label: rateText(producer.intervalMs),
      title: t().changesProducer,
      choices: SEND_INTERVALS_MS.map((intervalMs) => ({
        label: rateText(intervalMs),
        isCurrent: intervalMs === producer.intervalMs,
        change: { ...command, intervalMs },
      })),
    },
  ];
}

function rateText(intervalMs: number): string {
  if (intervalMs === 0) return t().producerStopped;
  return intervalMs >= 1_000
    ? t().recordEvery(intervalMs / 1_000)
    : t().recordsPerSecond(Math.round(1_000 / intervalMs));
}
