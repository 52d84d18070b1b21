/** The settings that a what-if can change. Each is written as in Kafka, such as `acks=1`. */
import type { ClusterView } from '#core/view';
import { eachPartition } from '#engine/partitions/each-partition';
import type { TrackHandle } from '#engine/track-handle';
import { namesMessage } from './faults';

export const MIN_ISR = 'min.insync.replicas';
export const UNCLEAN = 'unclean.leader.election.enable';

/** Caches each partition's first view. Live play needs it at every tick, and a long run would have to replay its first frame. */
const firstViews = new WeakMap<TrackHandle['config'], readonly ClusterView[]>();

/** The settings that a what-if can try on a run, such as `acks=1`: every value that differs from one that the run uses. */
export function otherSettingsOf(track: TrackHandle): readonly string[] {
  const { commands, config } = track;
  if (commands.some(namesMessage)) return [];
  const views =
    firstViews.get(config) ?? eachPartition(track).map((one) => one.frame(0).after.view);
  firstViews.set(config, views);
  const altered = (name: string): readonly number[] =>
    commands.flatMap((one) => (one.type === 'alterConfig' && one.name === name ? one.value : []));
  const acks = [
    ...(views[0]?.clients?.producers ?? []).map(({ settings }) => settings['acks']),
    ...commands.flatMap((one) => {
      if (one.type === 'produce') return one.acks;
      return one.type === 'configureProducer' && one.config ? (one.config['acks'] ?? 'all') : [];
    }),
  ].map(String);
  const length = Math.min(...views.map(({ partition }) => partition.replicas.length));
  return [
    ...others('acks', ['0', '1', 'all'], acks.length > 0 ? acks : ['all']),
    ...others(
      MIN_ISR,
      Array.from({ length }, (_, at) => at + 1),
      [...views.map(({ settings }) => settings.minInsyncReplicas), ...altered(MIN_ISR)],
    ),
    ...others(
      UNCLEAN,
      [true, false],
      [
        ...views.flatMap(({ controller }) => controller?.uncleanLeaderElection ?? []),
        ...altered(UNCLEAN).map(Boolean),
      ],
    ),
  ];
}

function others<Value extends string | number | boolean>(
  name: string,
  values: readonly Value[],
  used: readonly Value[],
): readonly string[] {
  return values
    .filter((value) => used.some((each) => each !== value))
    .map((value) => `${name}=${String(value)}`);
}
