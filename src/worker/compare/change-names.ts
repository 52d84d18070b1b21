import type { Pair } from '#engine/comparison/axis';
import type { TrackHandle } from '#engine/track-handle';
import { series } from '#i18n/words';
import { configFormOf } from '#models/config-forms';
import t from '#texts/comparisons';
import type { SettingChanges } from '../protocol';
import { CLIENT_SETTING } from '../vary/settings';

/** The changed settings as they were and as they are now, such as `min.insync.replicas=2` and `min.insync.replicas=3`. */
export function changeNames(track: TrackHandle, changes: SettingChanges): Pair<string> {
  const fields = configFormOf(track.modelId).fields(track.config);
  const names = Object.entries(changes).map(([name, value]): Pair<string | null> => {
    const field = fields.find((each) => each.name === name);
    if (name === 'generation') {
      return [track.modelTitle.replace(/^Apache /, ''), `Kafka ${value}`];
    }
    const label = field?.label ?? name.replace(CLIENT_SETTING, '$2');
    const values =
      field === undefined || field.start === '' ? valuesIn(track, name) : [field.start];
    const before = [...new Set(values)].join('/');
    return [before === '' || before === value ? null : `${label}=${before}`, `${label}=${value}`];
  });
  const before = names.flatMap(([name]) => name ?? []);
  return [
    before.length === names.length ? series(before) : t().asConfigured,
    series(names.flatMap(([, name]) => name ?? [])),
  ];
}

/** A run's values of a setting that the configuration form does not show. A client's values are read at the run's end. */
function valuesIn({ commands, config, end }: TrackHandle, name: string): readonly string[] {
  if (name === 'acks') {
    return commands.flatMap((command) => (command.type === 'produce' ? command.acks : []));
  }
  if (name === 'kafka.behaviour.eligibleLeaderReplicas' && 'kafka' in config) {
    return [String(config.kafka.behaviour.eligibleLeaderReplicas)];
  }
  const [, role, setting = ''] = CLIENT_SETTING.exec(name) ?? [];
  if (role === undefined) return [];
  const clients = end.view.clients?.[role === 'producer' ? 'producers' : 'consumers'] ?? [];
  return clients.flatMap(({ settings }) => settings[setting] ?? []).map(String);
}
