/**
 * Messages in the cluster view, which look as they do on the stage. One about partitions travels once for each partition that
 * it says something about, straight from replica to replica.
 */
import {
  between,
  bottomOf,
  boxAt,
  clamp,
  middleOf,
  rightOf,
  type Point,
} from '../../../ui/layout/geometry';
import { errorIn, isFetch, type Flight } from '#core/flight';
import type { EndPoint } from '#core/ids';
import type { MessageView } from '#core/view';
import { series } from '#i18n/words';
import type { Emphasis } from '../../stage/layout/emphasis';
import { flightsWith, type Keyframe } from '../../stage/layout/keyframe';
import { centerOf, labelSize, type Label } from '../../stage/layout/labels';
import { messageWords, type MessageWords } from '../../stage/layout/message-labels';
import { clientOf, describeFlight, selectionOf, toneOf } from '../../stage/layout/message-words';
import type { Picture } from '../../stage/layout/picture';
import { requestShapesOf } from '../../stage/layout/request-shapes';
import { chosenRequests, type RequestMark } from '../../stage/layout/requests';
import { hasConsumer } from './cards';
import { FreeSpace } from './free-space';
import { rowOf, type Grid } from './grid';
import { obstaclesOf, otherRows } from './obstacles';
import { replicaOn } from './replicas';
import { clusterOf, type ClusterScene } from './scene';

/** A flight, reduced to what it says about one partition. */
interface Part extends Flight {
  readonly partition: number | null;
}

/** More than this would bury the picture. */
const REQUESTS_MAX = 10;
const WIDEST_CARD = 220;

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
    .slice(0, REQUESTS_MAX)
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
    const to = pointOf(message.to, flight);
    const share = isDelivered || state === 'failed' ? 1 : 0.15 + 0.75 * progress;
    const along = (axis: keyof Point) => between({ from: from[axis], to: to[axis] }, share);
    const point = { x: along('x'), y: along('y') };
    const forms = requestShapesOf(flight, { view, emphasis, size, widest: WIDEST_CARD }).map(
      (shape) => ({
        shape,
        box: boxAt(point, shape),
      }),
    );
    const form = isDelivered
      ? forms[0]
      : (space.place(forms.slice(0, 1), {
          reach: partition === null ? 320 : 120,
          avoids: state === 'failed' ? otherRows(message, scene) : [],
        }) ?? space.place(forms, { reach: 120 }));
    if (!form) return [];
    const mark: RequestMark = {
      ...form.shape,
      ...centerOf(form.box),
      key,
      counted: 0,
      holdsWords: true,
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
    labels: messageWords(placed, { view, emphasis }).flatMap((words) =>
      labelOf(words, space, scene),
    ),
  };
}

/** The nearest place counts most. Keeping off the rows of other brokers is worth only a short way. */
function labelOf(
  { request, wordings, ...label }: MessageWords,
  space: FreeSpace,
  scene: ClusterScene,
): Label[] {
  const { flight, box } = request;
  const owner = centerOf(box);
  const isError = label.testId === 'rejection-error';
  const forms = wordings.map((texts): Label => {
    const lines = texts.map((text, at) => ({ text, tone: label.tone, bold: at === 0 || isError }));
    const size = labelSize(lines, 3);
    const wanted = isFetch(flight.message)
      ? { ...owner, x: rightOf(box) + size.width / 2 + 6 }
      : { ...owner, y: bottomOf(box) + size.height / 2 + 8 };
    return { ...label, lines, owner, box: boxAt(wanted, size), holdsWords: true };
  });
  const placed =
    space.place(forms, { reach: 70, avoids: otherRows(flight.message, scene) }) ??
    space.place(forms, { reach: isError ? space.area.width : 160 });
  return placed === null ? [] : [placed];
}
