/** The settings that a what-if offers and that a remedy tries, under Kafka's names. */
import type { Command } from '#sim/core/command';
import type { CommandNumber } from '#base/ids';
import type { ClusterView } from '#sim/core/view';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import { finalScoreboard } from '#sim/engine/partitions/totals';
import type { TrackHandle } from '#sim/engine/track-handle';
import { roundedDuration } from '#base/i18n/words';
import t from '#texts/trade-offs';
import type { OtherSetting, SettingChanges, SettingName } from '../reports/index';
import { namesMessage } from './faults';

/** The part of a run from one of its commands on. */
interface Part {
  readonly track: TrackHandle;
  /** Each partition's view where the part begins. */
  readonly views: readonly ClusterView[];
  readonly commands: readonly Command[];
}

interface Row {
  /** The names under which {@link SettingChanges} sets the setting. */
  readonly fields: readonly [string, ...string[]];
  /** The values that a run uses. */
  used(part: Part): readonly (string | number | boolean)[];
  /** The values that every what-if offers; absent if only a remedy tries the setting. */
  offered?(part: Part): readonly (string | number | boolean)[];
  /** The changes that give a run the value; absent if the first field is enough. */
  changes?(value: string, part: Part): SettingChanges;
  /** What `value` costs in general, compared with `other`. `track` is the run that has `value`. */
  tradeOff(value: string, other: string, track: TrackHandle): string | null;
}

export const SETTINGS: Readonly<Record<SettingName, Row>> = {
  acks: {
    fields: ['acks', 'producer.acks'],
    used(part) {
      // A request from before the part can still be lost in it.
      const ofRequests = part.track.commands.flatMap((one) =>
        one.type === 'produce' ? one.acks : [],
      );
      const values = [...ofRequests, ...producersAcks(part)];
      return values.length === 0 ? ['all'] : values.map((one) => (one === '-1' ? 'all' : one));
    },
    offered: () => ['0', '1', 'all'],
    changes(acks, { track }) {
      const configs = producerConfigsOf(track);
      // A producer that asks for idempotence does not start without acks=all.
      const conflicts =
        acks !== 'all' && configs.some((one) => String(one['enable.idempotence']) === 'true');
      return {
        ...(track.commands.some(({ type }) => type === 'produce') && { acks }),
        ...(configs.length > 0 && { 'producer.acks': acks }),
        ...(conflicts && { 'producer.enable.idempotence': 'false' }),
      };
    },
    tradeOff(value, _, track) {
      if (value !== 'all') return value === '0' ? t().acksZero : t().acksOne;
      const { reordered, duplicated } = finalScoreboard(track);
      const isOff = clientValuesAtEnd(track, 'producers', 'enable.idempotence').includes('false');
      return isOff && reordered + duplicated > 0 ? t().withoutIdempotence : t().acksAll;
    },
  },
  'min.insync.replicas': {
    fields: ['minInsyncReplicas'],
    used: (part) => [
      ...part.views.map(({ settings }) => settings.minInsyncReplicas),
      ...alteredValues(part, 'min.insync.replicas'),
    ],
    offered({ views }) {
      const length = Math.min(...views.map(({ partition }) => partition.replicas.length));
      return Array.from({ length }, (_, index) => index + 1);
    },
    tradeOff: (value, other) =>
      (Number(value) > Number(other) ? t().higherMinIsr : t().lowerMinIsr)(Number(value)),
  },
  'unclean.leader.election.enable': {
    fields: ['kafka.uncleanLeaderElection'],
    used: (part) => [
      ...part.views.flatMap(({ controller }) => controller?.uncleanLeaderElection ?? []),
      ...alteredValues(part, 'unclean.leader.election.enable').map(Boolean),
    ],
    offered: ({ track }) => (ignoresUncleanSetting(track) ? [] : [true, false]),
    tradeOff(value, _, track) {
      if (ignoresUncleanSetting(track)) return null;
      return value === 'true' ? t().unclean : t().clean;
    },
  },
  'enable.idempotence': {
    fields: ['producer.enable.idempotence'],
    used: ({ track }) => clientValuesAtEnd(track, 'producers', 'enable.idempotence'),
    changes: (value, part) => ({
      'producer.enable.idempotence': value,
      ...(producersAcks(part).some((acks) => acks !== 'all') && {
        'producer.acks': 'all',
      }),
    }),
    tradeOff: (value) => (value === 'true' ? t().idempotence : null),
  },
  'replica.lag.time.max.ms': {
    fields: ['replicaLagTimeMaxMs'],
    used: ({ views }) => views.map(({ settings }) => settings.replicaLagTimeMaxMs),
    tradeOff: (value, other) =>
      Number(value) < Number(other) ? t().shorterLagTime(roundedDuration(Number(value))) : null,
  },
  'metadata.max.age.ms': {
    fields: ['consumer.metadata.max.age.ms'],
    used: ({ track }) => clientValuesAtEnd(track, 'consumers', 'metadata.max.age.ms'),
    tradeOff: (value, other) =>
      Number(value) < Number(other) ? t().shorterMetadataAge(roundedDuration(Number(value))) : null,
  },
};

const NAMES = Object.keys(SETTINGS) as readonly SettingName[];

export function settingOfField(field: string): SettingName | undefined {
  return NAMES.find((name) => SETTINGS[name].fields.includes(field));
}

/** A setting with another value, and the changes that give `track` that value. */
export function otherSetting(track: TrackHandle, name: SettingName, value: string): OtherSetting {
  const row = SETTINGS[name];
  const changes = row.changes?.(value, partOf(track, 0)) ?? { [row.fields[0]]: value };
  return { name, value, label: `${name}=${value}`, changes };
}

/** The settings that a what-if offers for a run: every value that differs from one that the run uses. */
export function otherSettingsOf(track: TrackHandle): readonly OtherSetting[] {
  if (track.commands.some(namesMessage)) return [];
  return NAMES.flatMap((name) => {
    const offered = SETTINGS[name].offered?.(partOf(track, 0)).map(String) ?? [];
    const used = offered.length === 0 ? [] : valuesOf(track, name);
    return offered
      .filter((value) => used.some((each) => each !== value))
      .map((value) => otherSetting(track, name, value));
  });
}

/** The different values that a run has for a setting after a command. */
export function valuesOf(
  track: TrackHandle,
  name: SettingName,
  after: CommandNumber = 0,
): readonly string[] {
  return [...new Set(SETTINGS[name].used(partOf(track, after)).map(String))];
}

/** A client setting's values at the end of a run. */
export function clientValuesAtEnd(
  track: TrackHandle,
  role: 'producers' | 'consumers',
  name: string,
): readonly string[] {
  return eachPartition(track)
    .flatMap(({ end }) => [...(end.view.clients?.[role] ?? [])])
    .flatMap(({ settings }) => settings[name] ?? [])
    .map(String);
}

/** Caches each partition's first view. Live play needs it at every tick, and a long run would have to replay its first frame. */
const firstViews = new WeakMap<TrackHandle['config'], readonly ClusterView[]>();

function partOf(track: TrackHandle, after: CommandNumber): Part {
  const viewsAt = (frame: number) => eachPartition(track).map((one) => one.frame(frame).after.view);
  const first = firstViews.get(track.config) ?? viewsAt(0);
  firstViews.set(track.config, first);
  const views = after === 0 ? first : viewsAt(track.lastFrameOf(after));
  return { track, views, commands: track.commands.slice(after) };
}

function ignoresUncleanSetting({ modelId, config }: TrackHandle): boolean {
  // A run of MiniKafka may have any value as `kafka`, and ignores it.
  return modelId === 'kafka' && 'kafka' in config && !config.kafka.behaviour.uncleanElectionSetting;
}

function alteredValues({ commands }: Part, name: string): readonly number[] {
  return commands.flatMap((one) =>
    one.type === 'alterConfig' && one.name === name ? one.value : [],
  );
}

function producersAcks({ views, commands }: Part): readonly string[] {
  const configs = [
    ...views.flatMap(({ clients }) => clients?.producers ?? []).map(({ settings }) => settings),
    ...commands.flatMap((one) =>
      one.type === 'configureProducer' && one.config ? [one.config] : [],
    ),
  ];
  return configs.map((config) => String(config['acks'] ?? 'all'));
}

function producerConfigsOf({ config, commands }: TrackHandle) {
  return [
    ...('clients' in config ? config.clients.producers : []),
    ...commands.filter((command) => command.type === 'configureProducer'),
  ].map((producer) => producer.config ?? {});
}
