import { listed, paragraph } from '#base/i18n/words';
import type { TrackHandle } from '#sim/engine/track-handle';
import { configFormOf } from '#sim/models/config-forms';
import { defaultFieldsOf } from '#sim/models/kafka/version-fields';
import t from '#texts/comparisons';
import type { SettingChanges } from '../reports/index';

/** Says that a replay in another version keeps the run's settings, and which defaults that hides. Null for any other replay. */
export function keptSettingsOf(replay: TrackHandle, changes: SettingChanges): string | null {
  const version = changes['generation'];
  if (version === undefined) return null;
  const defaults = defaultFieldsOf(version);
  const hidden = configFormOf(replay.modelId)
    .fields(replay.config)
    .filter(({ name, start }) => name in defaults && !(name in changes) && defaults[name] !== start)
    .map(({ name, label }) => `${label}=${defaults[name]}`);
  return paragraph([
    t().keepsSettings(version),
    ...(hidden.length === 0 ? [] : [t().ownDefaults(listed(hidden))]),
  ]);
}
