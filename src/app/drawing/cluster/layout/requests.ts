/**
 * Messages in the cluster view, which look as they do on the stage. One about partitions travels once for each partition that
 * it says something about, straight from replica to replica.
 */
import { interpolateObject } from 'd3';
import { bottomOf, clamp, middleOf, rightOf, type Point } from '../../../ui/layout/geometry';
import { errorIn, isFetch, type Flight } from '#core/flight';
import type { EndPoint } from '#core/ids';
import type { MessageView } from '#core/view';
import { series } from '#i18n/words';
import { requestLabels } from '../../stage/layout/checks';
import type { Emphasis } from '../../stage/layout/emphasis';
import { boxAt, FreeSpace } from '../../stage/layout/free-space';
import { otherRows } from '../../stage/layout/backdrop';
import { flightsWith, type Keyframe } from '../../stage/layout/keyframe';
import { centerOf } from '../../stage/layout/labels';
import { clientOf, describeFlight, selectionOf, toneOf } from '../../stage/layout/message-words';
import type { Picture } from '../../stage/layout/picture';
import { chosenRequests, ENVELOPE, shapeOf, type RequestMark } from '../../stage/layout/requests';
import { hasConsumer } from './cards';
import { rowOf, type Grid } from './grid';
import { obstaclesOf } from './obstacles';
import { replicaOn } from './replicas';
import { clusterOf, type ClusterScene } from './scene';

/** A flight, reduced to what it says about one partition. */
interface Part extends Flight {
  readonly partition: number | null;
}

function hasRecords({ summary, records }: Pick<MessageView, 'summary' | 'records'>): boolean {
  return records.length > 0 && ['records', 'reply', 'answer'].includes(summary.says);
}

/** A fetch names every partition that two brokers share, and most of them have nothing to say. */
function partsOf(flight: Flight, changed: readonly number[]): readonly Part[] {
  const { key, message } = flight;
  const { parts = [], from, to } = message;
  // An operator's request is one message, which has succeeded if it has for any partition.
  if (parts.length === 0 || (typeof from !== 'number' && typeof to !== 'number')) {
    const { summary } = parts.find((part) => part.summary.says !== 'error') ?? message;
    const isOver = flight.state === 'failed' && summary.says !== 'error';
    return isOver ? [] : [{ ...flight, message: { ...message, summary }, partition: null }];
  }
  const telling = [
    parts.filter((part) => hasRecords(part) || !['fetchFrom', 'reply'].includes(part.summary.says)),
    parts.filter(({ partition }) => changed.includes(partition)),
    parts,
  ].find(({ length }) => length > 0);
  return (telling ?? []).map(({ partition, ...own }) => ({
    ...flight,
    key: `${key} ${partition}`,
    message: { ...message, ...own },
    partition,
  }));
}

export function clusterRequests(
  keyframe: Keyframe,
  given: { scene: ClusterScene; grid: Grid; emphasis: Emphasis },
): Pick<Picture, 'requests' | 'labels'> {
  const { scene, grid, emphasis } = given;
  const { view } = keyframe.frame;
  const { changed, partitions } = clusterOf(keyframe.frame);
  const parts = chosenRequests(flightsWith(keyframe, emphasis.selected), emphasis)
    .flatMap((flight) => partsOf(flight, changed))
    // A hand-made read has no card to come from in a run without consumers.
    .filter(({ message }) => clientOf(message, view) === 'producer' || hasConsumer(keyframe.frame))
    // Every election makes the followers' fetches fail once, which would look like a fault of its own.
    .filter(
      ({ message }) => emphasis.use !== 'lesson' || !isFetch(message) || errorIn(message) === null,
    );
  if (parts.length === 0) return { requests: [], labels: [] };
  const space = new FreeSpace(grid);
  space.take(...obstaclesOf(scene));
  const size = clamp(grid.replica.height - 38, { min: 23, max: 34 });

  const pointOf = (end: EndPoint, { message, partition }: Part): Point => {
    const column = scene.columns[partition ?? -1];
    const replica = replicaOn(column?.replicas ?? [], end);
    if (replica && hasRecords(message)) return end === message.from ? replica.newest : replica.next;
    const row = rowOf(grid, end)?.box;
    if (row) return { x: column?.lane ?? rightOf(row), y: middleOf(row) };
    const isOperator = end === 'client' && [message.from, message.to].includes('controller');
    const card = grid[end === 'client' && !isOperator ? clientOf(message, view) : 'controller'];
    const x = clamp(centerOf(grid.area).x, { min: card.x, max: rightOf(card) });
    return { x, y: isOperator ? bottomOf(grid.area) - 20 : card.y + 30 };
  };
  const placed = parts.flatMap((flight) => {
    const { key, message, state, progress, partition } = flight;
    const from = pointOf(message.from, flight);
    const isDelivered = state === 'delivered';
    const point = interpolateObject(
      from,
      pointOf(message.to, flight),
    )(isDelivered || state === 'failed' ? 1 : 0.15 + 0.75 * progress);
    const forms = [shapeOf(flight, { view, emphasis, size }), ENVELOPE].map((shape) => ({
      shape,
      box: boxAt(point, shape),
    }));
    const form = isDelivered
      ? forms[0]
      : (space.place(forms.slice(0, 1), {
          reach: partition === null ? 320 : 120,
          avoids: state === 'failed' ? otherRows(message, { lanes: scene.rows }) : [],
        }) ?? space.place(forms, { reach: 120 }));
    if (!form) return [];
    const mark: RequestMark = {
      ...form.shape,
      ...centerOf(form.box),
      key,
      state,
      tone: toneOf(flight),
      scale: 1,
      angle: 0,
      selection: selectionOf(flight),
      description: series([
        describeFlight(flight, view),
        ...(partition === null ? [] : [partitions[partition]?.name ?? '']),
      ]),
      enters: { x: from.x, y: from.y, scale: 0.6 },
    };
    return { flight, mark, box: form.box };
  });
  return {
    requests: placed.map(({ mark }) => mark),
    labels: requestLabels(placed, {
      view,
      emphasis,
      space,
      slots: [],
      lanes: scene.rows,
      lines: [],
    }),
  };
}
