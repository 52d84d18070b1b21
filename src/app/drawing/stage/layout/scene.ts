/**
 * Lays out one keyframe. Each thing takes only the room that the earlier ones have left: rows and cards, the ISR's labels,
 * the signs of faults, fetches, rings, other requests, their checks and names, and last the notes.
 */
import { grow, rightOf, type Box } from '../../../ui/layout/geometry';
import { isFetch } from '#core/flight';
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { FrameData } from '#worker/protocol/index';
import { stage as t } from '../messages/stage';
import { comparisonsOf, controllerGate, gateBox, gatesOf, requestLabels } from './checks';
import { columnsOf, columnX, type Columns } from './columns';
import { conditionsOf } from './conditions';
import { crownOf } from './crown';
import { emphasisOf, isComplete, type Attention } from './emphasis';
import { enclosurePath } from './enclosure';
import { fetchesOf, fetchPaths } from './fetches';
import { boxAt, FreeSpace, square } from './free-space';
import type { Backdrop } from './backdrop';
import { halosOf } from './halo';
import { isrLabels } from './isr-labels';
import { flightsWith, type Keyframe } from './keyframe';
import { intersects, labelPadding, placeLabels, textBox, type Text } from './labels';
import { laneMark, ruler, type LaneMark } from './lanes';
import { laneOf, type StageLayout, type StageSize } from './layout';
import { linkMarks } from './links';
import { miniMapOf } from './mini-map';
import { notesOf } from './notes';
import { partitionBar, type PartitionBar } from './partition-bar';
import type { Picture } from './picture';
import { pendingChanges } from './replicas';
import { requestsOf } from './requests';
import { rowNotes } from './row-notes';
import { withRows } from './rows';
import { sessionRings } from './sessions';
import { cardsOf } from './stage-cards';
import { tween, withGetter } from './tween';
import { followerProgressOf, watermarksOf } from './watermarks';
import type { Wording } from './wording';
import { zoneBands } from './zones';

/** What a frame needs of the layout. It is the same for all frames of a run. */
export function contentsOf(
  { view, staging, pinnedTiles, partition }: FrameData,
  internals: readonly Internal[],
): Required<
  Pick<
    StageSize,
    | 'brokers'
    | 'hasController'
    | 'hasConditions'
    | 'internals'
    | 'pinnedTiles'
    | 'hasTiles'
    | 'hasPartitionBar'
    | 'longestLog'
  >
> {
  const isUnused = staging.unusedCards.includes('controller') && !isComplete(internals);
  return {
    brokers: view.brokers.map(({ brokerId }) => brokerId),
    hasController: view.capabilities.controller && !isUnused,
    // Half a screen has no room for them.
    hasConditions: !view.capabilities.controller && staging.use !== 'comparison',
    internals,
    pinnedTiles,
    hasTiles: staging.hasTiles,
    longestLog: isComplete(internals) ? null : staging.longestLog,
    hasPartitionBar: partition !== undefined,
  };
}

/** A keyframe's picture, and what is needed to draw more on it. */
export interface Scene extends Pick<Backdrop, 'layout' | 'columns' | 'cards'> {
  readonly picture: Picture;
  /** The brokers in the enclosure. */
  readonly isr: readonly BrokerId[];
  /** Null unless this is one of several partitions. */
  readonly bar: PartitionBar | null;
  /** The nearest place at which a further label covers nothing. */
  readonly freePlace: (wanted: Box) => Box;
}

export function sceneOf(
  keyframe: Keyframe,
  regions: StageLayout,
  attention?: Attention & { readonly wording?: Wording | undefined },
): Scene {
  const { frame } = keyframe;
  const { view } = frame;
  const layout = withRows(regions, view);
  const emphasis = emphasisOf(keyframe, layout.internals, attention);
  const flights = flightsWith(keyframe, emphasis.selected);
  const columns = columnsOf(frame, layout);
  const lanes = view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    return lane === undefined ? [] : [laneMark({ frame, layout, columns, lane, broker, emphasis })];
  });
  const conditions = conditionsOf(keyframe, layout);
  const cards = cardsOf(frame, layout, { ...emphasis, wording: attention?.wording }, flights);
  const watermarks = watermarksOf({ view, layout, columns, emphasis });
  const progress = followerProgressOf({ view, layout, columns, emphasis });
  const offsets = ruler(columns, layout);
  const crown = crownOf(view, layout);
  const bar =
    frame.partition === undefined || layout.partitionBar === null
      ? null
      : partitionBar(frame.partition, layout.partitionBar);

  const space = new FreeSpace(layout);
  space.take(
    ...lanes.flatMap(occupiedIn),
    ...cards.map(({ box }) => box),
    ...conditions.map(({ box }) => ({ ...box, x: box.x - 8, width: box.width + 8 })),
    ...watermarks.flatMap(({ flag }) => flag?.box ?? []),
    ...[...offsets, ...progress.flatMap(({ texts }) => texts)].map(textBox),
    ...(crown === null ? [] : [boxAt(crown, square(16))]),
    ...(bar === null ? [] : [bar.button, textBox(bar.name)]),
    ...(layout.corner === null ? [] : [layout.corner]),
  );
  const caption: Text = {
    key: 'caption',
    text: t().offset,
    x: columns.x - 6,
    y: layout.rulerY,
    anchor: 'end',
    tone: 'ink2',
  };
  const tags = placeLabels(isrLabels(view, layout, emphasis), {
    ...layout,
    // A partition's name pushes the labels to the right, where the offsets would read as a part of them.
    obstacles: bar === null ? space.obstacles : [...space.obstacles, textBox(caption)],
    padding: Math.min(7, labelPadding(layout)),
  });
  const captions = tags.some(({ box }) => intersects(box, textBox(caption))) ? [] : [caption];
  space.take(...tags.map(({ box }) => box), ...captions.map(textBox));

  const slots = [
    ...lanes.flatMap(({ slot }) => slot ?? []),
    ...progress.map(({ box }) => box),
    ...watermarks.map(({ x, top, bottom }) => ({
      x: x - 2,
      y: top,
      width: 4,
      height: bottom - top,
    })),
  ];
  const lines: Box[] = [];
  const backdrop: Backdrop = { view, layout, columns, emphasis, lanes, cards, space, slots, lines };
  if (layout.hasThirdCard) space.take(gateBox(controllerGate(backdrop)));
  const paths = fetchPaths(
    flights.filter(({ message }) => isFetch(message)),
    backdrop,
  );

  const links = linkMarks(paths, backdrop);
  const fetches = fetchesOf(paths, backdrop);
  // A waiting fetch comes and goes, and a note must not move for that. A line to a fault is only dotted.
  for (const { line, sign } of paths)
    if (sign === null)
      lines.push(...line.flatMap((point, at) => (at % 2 === 0 ? [] : boxAt(point, square(8)))));
  const notes = [...(attention?.wording?.notes(frame) ?? []), ...notesOf(frame)].filter(
    ({ topic }) => topic !== 'lag' || conditions.length === 0,
  );

  const rings = rowNotes(
    notes.filter(({ ring }) => ring !== undefined),
    backdrop,
  );
  const requests = requestsOf(
    flights.filter(({ message }) => !isFetch(message)),
    links,
    backdrop,
  );
  const all = [...requests, ...fetches];
  const comparisons = comparisonsOf(all, backdrop);
  const labels = [
    ...tags,
    ...rings,
    ...requestLabels(all, backdrop),
    ...sessionRings(backdrop),
    ...rowNotes(
      notes.filter(({ ring }) => ring === undefined),
      backdrop,
    ),
  ];
  const isr = view.open && !emphasis.withheld.includes('isr') ? view.partition.isr : [];
  const hasOffsets = !emphasis.withheld.includes('logEndOffset');
  const picture: Picture = {
    enclosure: enclosurePath(layout, lanes, { from: isr, to: isr, change: 1 }),
    ruler: hasOffsets ? [...captions, ...offsets] : [],
    miniMap: hasOffsets ? miniMapOf(view, columns, layout) : null,
    zoneBands: zoneBands(view, layout, cards.find(({ name }) => name === 'consumer')?.box),
    lanes,
    conditions,
    cards,
    crown,
    watermarks,
    progress,
    links,
    labels,
    comparisons,
    pending: pendingChanges(view).flatMap(({ brokerId, change }) => {
      const lane = laneOf(layout, brokerId);
      return lane === undefined || change === 'removed' || emphasis.withheld.includes('isr')
        ? []
        : { key: `${brokerId}`, box: lane.box };
    }),
    fetches: fetches.map(({ mark }) => mark),
    requests: requests.map(({ mark }) => mark).sort((one, other) => (one.key < other.key ? -1 : 1)),
    gates: gatesOf(all, backdrop),
    halos: halosOf({ requests: all, comparisons, labels, watermarks }, backdrop),
  };
  const freePlace = (wanted: Box): Box => space.nearest(wanted) ?? wanted;
  return { layout, columns, cards, picture, isr, bar, freePlace };
}

/** The parts of a lane that are not empty. */
function occupiedIn(lane: LaneMark): readonly Box[] {
  const { head, badge, icon, cells, details, elsewhere } = lane;
  const boxes = cells.flatMap(({ box, truncated }) => (truncated ? [] : box));
  const [first] = boxes;
  return [
    ...[...head, ...details, ...(elsewhere === null ? [] : [elsewhere])].map(textBox),
    ...(badge === null ? [] : [grow({ ...badge, width: 0, height: 0 }, 20)]),
    ...(icon === null ? [] : [grow({ x: icon.x, y: icon.y, width: 0, height: 0 }, 7)]),
    ...(first === undefined
      ? []
      : [{ ...first, width: Math.max(...boxes.map(rightOf)) - first.x }]),
    ...cells.flatMap(({ box, truncated }) => (truncated ? box : [])),
  ];
}

/** The picture between two scenes, which follows `share`. The ISR's outline follows the rows as they move. */
export function pictureBetween(
  given: Record<'from' | 'to', Pick<Scene, 'picture' | 'isr' | 'layout' | 'columns'>> & {
    share: () => number;
    isLinear?: boolean;
  },
): Picture {
  const { from, to } = given;

  const { picture, moved } = tween({
    ...given,
    from: from.picture,
    to: to.columns.first > from.columns.first ? scrollingIn(to.picture, from.columns) : to.picture,
    // The controller shows its decision before the ISR and the crown follow it.
    switchesAt:
      from.isr.join() === to.isr.join() && from.picture.crown?.y === to.picture.crown?.y
        ? 0.5
        : 0.01,
  });
  if (from.picture.enclosure === to.picture.enclosure) return picture;
  return withGetter(picture, 'enclosure', () =>
    enclosurePath(to.layout, picture.lanes, { from: from.isr, to: to.isr, change: moved() }),
  );
}

/** Records that make the logs scroll appear where their slots were, and move along with them. */
function scrollingIn(picture: Picture, former: Columns): Picture {
  const lanes = picture.lanes.map((lane) => ({
    ...lane,
    cells: lane.cells.map((cell) => ({
      ...cell,
      enters: { box: { ...cell.box, x: columnX(former, cell.offset) } },
    })),
  }));
  return { ...picture, lanes };
}
