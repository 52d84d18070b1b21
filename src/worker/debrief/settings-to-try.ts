/** The settings that can matter to an outcome, each with what it costs. */
import { logDirOf } from '#core/log-dir-view';
import { brokerOf, type ClusterView } from '#core/view';
import { frameAt } from '#engine/frame-at-time';
import type { TrackHandle } from '#engine/track-handle';
import { roundedDuration } from '#i18n/words';
import t from '#texts/debrief-remedies';
import type { SettingChanges } from '../protocol';
import type { Outcome } from './outcomes';

/** The default of replica.lag.time.max.ms before Kafka 2.5. */
const SHORT_LAG_TIME_MS = 10_000;
const SHORT_METADATA_AGE_MS = 10_000;

export interface Setting {
  /** The setting with its new value, such as `acks=all`. */
  readonly label: string;
  readonly changes: SettingChanges;
  /** Whether the new value weakens a guarantee. */
  readonly isLessSafe: boolean;
  /** Returns a sentence on what the setting costs in general, in the language that is chosen at the time of the call. */
  readonly price: () => string;
}

/** The settings that might avoid an outcome, the most common remedy first. `track` shows the outcome's partition. */
export function settingsToTry(
  track: TrackHandle,
  { kind, fromMs, toMs }: Outcome,
): readonly Setting[] {
  const { view } = track.frame(frameAt(track, (fromMs + toMs) / 2)).after;
  if (kind === 'paused' || kind === 'stuck' || kind === 'failed') {
    const ofConsumer = kind === 'stuck' ? metadataAge(view) : [];
    // With a slow leader, the other settings would rely on its own appends, which a real disk slows down but the model does not.
    const ends = [view, track.frame(frameAt(track, toMs)).after.view];
    if (ends.some(hasSlowLeader)) return ofConsumer;
    // A guarantee is weakened only if it is what causes the wait. Otherwise that could only help by luck.
    const { leader, isr } = view.partition;
    return [
      ...ofConsumer,
      ...lagTime(view),
      ...(leader === null ? uncleanElection(track, true) : []),
      ...(leader !== null && isr.length < view.settings.minInsyncReplicas
        ? minIsrs(view, false)
        : []),
    ];
  }
  // For a duplicate or a wrong order, any other setting could only help by luck.
  if (kind !== 'lost') return idempotence(view);
  return [...acksAll(track, view), ...uncleanElection(track, false), ...minIsrs(view, true)];
}

/** A setting to try. `name` is Kafka's name for it, and `field` is the name under which a variation changes it. */
function setting(
  [name, field]: readonly [string, string],
  value: string | number | boolean,
  price: () => string,
  isLessSafe = false,
): Setting {
  return { label: `${name}=${value}`, changes: { [field]: String(value) }, isLessSafe, price };
}

/** Tries acks=all if any write uses less. The reverse is no remedy: acks=1 ends the producer's wait, but consumers wait instead. */
function acksAll({ commands }: TrackHandle, { clients }: ClusterView): readonly Setting[] {
  const fields = [
    ...(clients?.producers.some(({ settings }) => settings['acks'] !== 'all')
      ? ['producer.acks']
      : []),
    ...(commands.some((one) => one.type === 'produce' && one.acks !== 'all') ? ['acks'] : []),
  ];
  return fields.map((field) => setting(['acks', field], 'all', () => t().acksAllPrice));
}

function idempotence({ clients }: ClusterView): readonly Setting[] {
  if (!clients?.producers.some(({ settings }) => settings['enable.idempotence'] === false))
    return [];
  const names = ['enable.idempotence', 'producer.enable.idempotence'] as const;
  const own = setting(names, true, () => t().idempotencePrice);
  const needsAcks = clients.producers.some(({ settings }) => settings['acks'] !== 'all');
  return [needsAcks ? { ...own, changes: { ...own.changes, 'producer.acks': 'all' } } : own];
}

/**
 * Tries `value` for unclean leader election. The current value is read at the run's end, since the election may come long after
 * the cause.
 */
function uncleanElection({ end }: TrackHandle, value: boolean): readonly Setting[] {
  if (end.view.controller?.uncleanLeaderElection !== !value) return [];
  const price = () => (value ? t().uncleanPrice : t().cleanPrice);
  return [
    setting(['unclean.leader.election.enable', 'kafka.uncleanLeaderElection'], value, price, value),
  ];
}

/** The higher or the lower values of min.insync.replicas to try, the nearest to the current value first. */
function minIsrs({ partition, settings }: ClusterView, isHigher: boolean): readonly Setting[] {
  const values = partition.replicas
    .map((_, index) => index + 1)
    .filter(
      (value) =>
        value !== settings.minInsyncReplicas && value > settings.minInsyncReplicas === isHigher,
    );
  return (isHigher ? values : values.toReversed()).map((value) => {
    const price = () => (isHigher ? t().higherMinIsrPrice : t().lowerMinIsrPrice)(value);
    return setting(['min.insync.replicas', 'minInsyncReplicas'], value, price, !isHigher);
  });
}

function lagTime({ settings }: ClusterView): readonly Setting[] {
  if (settings.replicaLagTimeMaxMs <= SHORT_LAG_TIME_MS) return [];
  const price = () => t().lagTimePrice(roundedDuration(SHORT_LAG_TIME_MS));
  return [setting(['replica.lag.time.max.ms', 'replicaLagTimeMaxMs'], SHORT_LAG_TIME_MS, price)];
}

/** Tries a shorter metadata.max.age.ms, because a consumer keeps reading from its follower until its metadata expires (FF-22). */
function metadataAge({ clients }: ClusterView): readonly Setting[] {
  const name = 'metadata.max.age.ms';
  const readsFromFollower = clients?.consumers.some(
    ({ readReplica, settings }) =>
      readReplica !== undefined && Number(settings[name]) > SHORT_METADATA_AGE_MS,
  );
  if (readsFromFollower !== true) return [];
  const price = () => t().metadataAgePrice(roundedDuration(SHORT_METADATA_AGE_MS));
  return [setting([name, `consumer.${name}`], SHORT_METADATA_AGE_MS, price)];
}

function hasSlowLeader(view: ClusterView): boolean {
  const leader = brokerOf(view, view.partition.leader);
  return leader !== undefined && (logDirOf(leader)?.delayMs ?? 0) > 0;
}
