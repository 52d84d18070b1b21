import { listMetrics, readingOf, type Metric } from '../../../core/metric';
import { METRIC_TILES_MAX } from '../../../core/subject';
import type { Frame } from '../../../engine/frame';
import type { TrackHandle } from '../../../engine/track-handle';
import { modelOf } from '../../../models';
import type { MetricTile } from '../../protocol';

/**
 * The tiles for the metrics that a step names and those that the user has pinned. A name may go on with the MBean's
 * other properties, as in `PurgatorySize,delayedOperation=Produce`. One that the model does not have gets no tile.
 */
export function metricTiles(
  track: TrackHandle,
  frame: Frame,
  { named, pinned }: Record<'named' | 'pinned', readonly string[]>,
): readonly MetricTile[] {
  if (named.length + pinned.length === 0) return [];
  const metrics = listMetrics(modelOf(track.modelId).metrics, track.rows.brokers);
  const changes = track.lastChanges(frame.index);
  const { leader } = frame.after.view.partition;
  return [...new Set([...named, ...pinned])]
    .flatMap((wanted): MetricTile[] => {
      const candidates = metrics.flatMap((metric, place) =>
        `${metric.name},`.startsWith(`name=${wanted},`)
          ? { metric, value: valueAfter(metric, frame), changedAt: changes[place] ?? 0 }
          : [],
      );
      // Of the brokers that report it, one whose value is not 0, then the leader, then the one that changed last.
      const [best] = candidates.toSorted(
        (one, other) =>
          Number(other.value !== null) - Number(one.value !== null) ||
          Number(other.value !== 0) - Number(one.value !== 0) ||
          Number(other.metric.broker === leader) - Number(one.metric.broker === leader) ||
          other.changedAt - one.changedAt,
      );
      if (best === undefined) return [];
      const { metric, value, changedAt } = best;
      return [
        {
          name: wanted.replace(/,.*/, ''),
          kind: metric.kind,
          broker: metric.group.startsWith('kafka.controller') ? null : metric.broker,
          value,
          former: changedAt > 0 ? valueAfter(metric, track.frame(changedAt - 1)) : null,
          isPinned: !named.includes(wanted),
        },
      ];
    })
    .slice(0, METRIC_TILES_MAX);
}

function valueAfter({ read }: Metric, { after: { view, history } }: Frame): number | null {
  return read(readingOf(view, history.produceRequests.counts.lost));
}

/** The words of a caption that look like JMX names. */
export function metricNamesIn(text: string): readonly string[] {
  return text.match(/\b(?:[A-Z][a-z]+){2,}\b/g) ?? [];
}
