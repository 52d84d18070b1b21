import type { Command, CommandOf } from '#sim/core/command';
import type { ClusterView } from '#sim/core/view';
import { modelOf } from '#sim/models/index';
import type { FieldValues } from '#sim/models/common/command-definition';
import { configFormOf } from '#sim/models/config-forms';
import { GENERATIONS } from '#sim/models/kafka/versions';
import t from '#texts/live-sandbox';
import { LAG_LIMIT_MS, newSandbox } from '../new-sandbox';
import {
  currentConfig,
  shownTopic,
  type Cluster,
  type ShownFrame,
  type ShownTopic,
} from './current-config';
import { readSettings } from './read-setting';
import { labelFor, ZONE_NAMES, type Restart, type Setting } from './setting';
import { sizeSettings } from './size-settings';

const ZONE_COUNTS = [3, 2, 1];
export const ACKS = ['all', '1', '0'];

export function alterConfig(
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

/** The Settings menu of a run at one frame. */
export function settingsOf(run: Cluster, frame: ShownFrame): readonly Setting[] {
  const restart = (changes: FieldValues) => (): Cluster => ({
    modelId: run.modelId,
    config: currentConfig(run, frame, changes),
  });
  const topic = shownTopic(frame);
  const { view } = frame;
  const { controller } = view;
  return [
    versionSetting(run, frame, restart),
    ...sizeSettings(run, frame, restart),
    ...(controller === null ? [] : [logDirsSetting(view, restart), zonesSetting(view, restart)]),
    ...readSettings(run, view, restart),
    ...(controller === null ? [] : [uncleanSetting(topic)]),
  ];
}

/** Settings that are at their defaults get those of the new version, except for the sandbox's own lag limit. */
function versionChanges(run: Cluster, frame: ShownFrame, generation: string): FieldValues {
  const config = currentConfig(run, frame);
  return {
    ...configFormOf(run.modelId).following?.({ generation }, config),
    ...(config.replicaLagTimeMaxMs === LAG_LIMIT_MS && {
      replicaLagTimeMaxMs: String(LAG_LIMIT_MS),
    }),
    generation,
    'kafka.behaviour.eligibleLeaderReplicas': '',
  };
}

function versionSetting(run: Cluster, frame: ShownFrame, restart: Restart): Setting {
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
  // The form of all settings has every version.
  const offered = [...GENERATIONS, field?.start];
  const versions =
    field === undefined
      ? [
          {
            label: `Kafka ${versionField(newSandbox())?.start ?? ''}`,
            isCurrent: false,
            change: () => newSandbox(),
          },
        ]
      : field.choices
          .filter(({ value }) => offered.includes(value))
          .map(({ value, label }) => ({
            label: label === value ? `Kafka ${value}` : label,
            isCurrent: value === field.start,
            change: () => restart(versionChanges(run, frame, value))(),
          }));
  const choices = [...versions, mini];
  const label = (choices.find(({ isCurrent }) => isCurrent) ?? mini).label;
  return { label, title: t().startsNewCluster, choices };
}

function logDirsSetting({ brokers }: ClusterView<unknown>, restart: Restart): Setting {
  const counts = brokers.map(({ logDirs }) => logDirs?.length ?? 1);
  return {
    label: new Set(counts).size > 1 ? t().mixedLogDirs : t().logDirs(counts[0] ?? 1),
    title: t().startsNewCluster,
    choices: [1, 2].map((count) => ({
      label: t().logDirs(count),
      isCurrent: counts.every((each) => each === count),
      change: restart({ 'kafka.logDirs': String(count) }),
    })),
  };
}

function zonesSetting(view: ClusterView<unknown>, restart: Restart): Setting {
  const count = view.zones?.length ?? 0;
  // A consumer's client.rack may name one of the present zones.
  const names = [...new Set([...(view.zones ?? []).map(({ name }) => name), ...ZONE_NAMES])];
  const voters = view.quorum?.voters ?? [];
  const current = voters.some(({ broker }) => broker === null) ? 'dedicated' : 'combined';
  const choices = (['dedicated', 'combined'] as const).flatMap((controllers) =>
    ZONE_COUNTS.map((zones) => ({
      label: t()[`${controllers}In`](zones),
      isCurrent: zones === count && voters.length > 0 && controllers === current,
      change: restart({
        'kafka.zones': names.slice(0, zones).join(),
        'kafka.voters': controllers,
      }),
    })),
  );
  const none = {
    label: t().zones(0),
    isCurrent: count === 0 && voters.length === 0,
    change: restart({
      'kafka.zones': '',
      'kafka.voters': '',
      'kafka.rackAwareReplicaSelector': 'false',
    }),
  };
  return {
    label: t().zones(count),
    title: t().startsNewCluster,
    choices: [none, ...choices],
  };
}

function uncleanSetting(topic: ShownTopic): Setting {
  const isOn = topic.uncleanLeaderElection;
  const labelOf = (on: boolean): string => (on ? t().uncleanOn : t().uncleanOff);
  return {
    label: labelFor(topic, labelOf(isOn)),
    title: 'unclean.leader.election.enable',
    choices: [false, true].map((on) => ({
      label: labelOf(on),
      isCurrent: on === isOn,
      change: alterConfig(topic, 'unclean.leader.election.enable', Number(on)),
    })),
  };
}
