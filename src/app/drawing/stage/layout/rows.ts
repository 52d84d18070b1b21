/**
 * The height and the place of each broker's row in one state. Rows keep their order. One that leads, or is fetched from, has room under its log
 * for what it knows of its followers, and one outside the ISR stands apart.
 *
 *          [High watermark]
 *   [ 1    a  b  _ ]     row
 *   [      ====  U ]     progress
 *   [ 2    a  b  _ ]
 *                        apart
 *   [ 3    a  _    ]
 */
import { sum } from 'd3';
import { brokerOf } from '#core/view';
import { ROW_GAP, type Lane, type StageLayout } from './layout';
import { roleOf, type View } from './replicas';

export function withRows(layout: StageLayout, view: View): StageLayout {
  const { lanes, cluster, rows, hasDetailsBelow, cellSize } = layout;
  if (rows === null) return layout;
  const { leader, isr } = view.partition;
  const isMember = lanes.map(({ brokerId }) => isr.includes(brokerId));
  const deposed = view.brokers.flatMap((each) =>
    roleOf(view, each) === 'deposed' ? each.brokerId : [],
  );
  const sources = [
    ...view.brokers.map(({ internals, believes }) =>
      internals?.role === 'follower' ? believes?.leader : null,
    ),
    ...(view.clients?.consumers.map(({ readReplica }) => readReplica) ?? []),
  ].filter((id) => brokerOf(view, id ?? null)?.state === 'running');
  const leaders = [...new Set([leader, ...deposed, ...sources])].filter(
    (id) => typeof id === 'number',
  );
  const leastGaps = (): number[] =>
    lanes.map(({ brokerId, index }) => {
      const hasLabel = leaders.includes(brokerId) || isMember.indexOf(true) === index;
      return index === 0 ? 0 : hasLabel ? ROW_GAP.labelled : ROW_GAP.least;
    });
  const spare = (): number =>
    cluster.height - lanes.length * rows.height - leaders.length * rows.progress - sum(leastGaps());
  while (leaders.length > 1 && spare() < 0) leaders.pop();

  const least = leastGaps();
  const wanted = least.map((gap, index) => {
    // The first row steps back into room that it keeps above itself, so that the others can stay.
    if (index === 0) return isMember[0] === true ? rows.apart : 0;
    return (
      Math.max(0, layout.gap - gap) + (isMember[index] === isMember[index - 1] ? 0 : rows.apart)
    );
  });
  const share = Math.min(1, Math.max(0, spare()) / Math.max(1, sum(wanted)));
  let bottom = cluster.y;
  return {
    ...layout,
    lanes: lanes.map((lane, index): Lane => {
      const y = Math.round(bottom + (least[index] ?? 0) + (wanted[index] ?? 0) * share);
      const extra = leaders.includes(lane.brokerId) ? rows.progress : 0;
      const box = { ...lane.box, y, height: rows.height + extra };
      const cellY = y + (rows.logHeight - cellSize) / 2;
      const under = y + rows.logHeight + extra;
      const details = hasDetailsBelow ? { y: under + 2 } : { y, height: box.height };
      bottom = y + box.height;
      return {
        ...lane,
        box,
        cellY,
        progress: extra === 0 ? null : { ...box, y: under - extra - 3, height: extra },
        details: lane.details && { ...lane.details, ...details },
      };
    }),
  };
}

export function rowRadius({ height }: Lane['box']): number {
  return Math.min(12, height / 5);
}
