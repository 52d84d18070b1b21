/** Names two runs by what differs between them. */
import { mapPair, type Pair } from '#sim/engine/comparison/axis';
import type { TrackHandle } from '#sim/engine/track-handle';
import { inQuotes, listed, series } from '#base/i18n/words';
import { configFormOf } from '#sim/models/config-forms';
import t from '#texts/comparisons';
import type { SettingChanges } from '../reports/index';
import { faultsOf } from '../vary/faults';
import { CLIENT_SETTING } from '../vary/settings';
import { clientValuesAtEnd, settingOfField, SETTINGS, valuesOf } from '../vary/settings-table';

export interface RunName {
  /** The run's heading, such as `acks=1`. */
  readonly name: string;
  /** How a sentence says that something happened in the run, such as “with acks=1”. */
  readonly phrase: string;
  /** A shorter phrase for a sentence that has named the other run, such as “without it”. */
  readonly asSecond?: string;
  /** What the run's setting costs in general; null if that is not known. */
  readonly tradeOff: string | null;
}

/** The name of a run that stands for a product or a version, such as Kafka 3.9. */
export function productName(name: string): RunName {
  return { name, phrase: t().inRun(name), tradeOff: null };
}

export function namesByTitle(titles: Pair<string>): Pair<RunName> {
  const isSame = titles[0] === titles[1];
  return mapPair(titles, (title, side) => {
    const name = isSame ? t().numbered(title, side + 1) : title;
    return { name, phrase: t().inRun(inQuotes(name)), tradeOff: null };
  });
}

/** The names of a run and of its replay with `changes`, such as `min.insync.replicas=2` and `min.insync.replicas=3`. */
export function namesBySetting(tracks: Pair<TrackHandle>, changes: SettingChanges): Pair<RunName> {
  const changed = Object.entries(changes).map(([field, value]) => partsOf(tracks, field, value));
  const isVersion = Object.keys(changes).join() === 'generation';
  return mapPair(tracks, (_, side) => {
    const parts = changed.flatMap((pair) => pair[side] ?? []);
    if (parts.length === 0) return { name: t().asConfigured, phrase: t().before, tradeOff: null };
    const labels = [...new Set(parts.map(({ label }) => label))];
    if (isVersion) {
      const product = productName(series(labels));
      return side === 0 ? product : { ...product, name: t().withSameSettings(product.name) };
    }
    const tradeOff = parts.find((part) => part.tradeOff !== null)?.tradeOff ?? null;
    return { name: series(labels), phrase: t().withSetting(listed(labels)), tradeOff };
  });
}

type Part = { readonly label: string; readonly tradeOff: string | null } | null;

/** What one changed field adds to each name. It adds nothing to the original's if that has no value, or the same one. */
function partsOf([original, varied]: Pair<TrackHandle>, field: string, value: string): Pair<Part> {
  if (field === 'generation') {
    const labels = [original.modelTitle.replace(/^Apache /, ''), `Kafka ${value}`] as const;
    return mapPair(labels, (label) => ({ label, tradeOff: null }));
  }
  const known = settingOfField(field);
  // A value that was replaced before the first fault has no part in the harm.
  const { name, values } = known
    ? { name: known, values: valuesOf(original, known, faultsOf(original)[0]?.position) }
    : fieldOf(original, field);
  const used = [...new Set(values)];
  const [other = '', ...more] = used.filter((each) => each !== value);
  const partOf = (own: string, against: string, track: TrackHandle) => ({
    label: `${name}=${own}`,
    tradeOff: known ? SETTINGS[known].tradeOff(own, against, track) : null,
  });
  const changed = partOf(value, other || value, varied);
  if (other === '') return [null, changed];
  if (more.length > 0) return [{ label: t().mixed(name), tradeOff: null }, changed];
  const before = partOf(other, value, original);
  return [used.includes(value) ? { ...before, label: t().inPart(before.label) } : before, changed];
}

/** The label and a run's values of a field that the table of settings does not have. */
function fieldOf(track: TrackHandle, field: string): { name: string; values: readonly string[] } {
  const [, role, name = field] = CLIENT_SETTING.exec(field) ?? [];
  if (role !== undefined) {
    const clients = role === 'producer' ? 'producers' : 'consumers';
    return { name, values: clientValuesAtEnd(track, clients, name) };
  }
  const { config, modelId } = track;
  const fields = configFormOf(modelId).fields(config);
  const { label = name, start = '' } = fields.find((each) => each.name === field) ?? {};
  const isElr = field === 'kafka.behaviour.eligibleLeaderReplicas' && 'kafka' in config;
  return {
    name: label,
    values: [isElr ? `${config.kafka.behaviour.eligibleLeaderReplicas}` : start],
  };
}
