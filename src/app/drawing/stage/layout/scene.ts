/** Lays out one keyframe: first the rows and cards, then the wires, then the requests on them, and last the labels. */
import { endsOf, isFetch } from '#core/flight';
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { FrameData } from '#worker/protocol/index';
import { boxAt, grow, square, type Box } from '../../../ui/layout/geometry';
import t from '#texts/stage';
import type { Backdrop } from './backdrop';
import { comparisonsOf, gatesOf } from './checks';
import { columnsOf, columnX, type Columns } from './columns';
import { conditionsOf } from './conditions';
import { cardControlPlaces } from './cards';
import type { ControlPlace } from './controls';
import { crownOf } from './crown';
import { emphasisOf, isComplete, type Attention } from './emphasis';
import { enclosurePath } from './enclosure';
import { fetchWiresOf } from './fetch-wires';
import { fetchesOf } from './fetches';
import { halosOf } from './halo';
import { isrLabels, minimumPlace } from './isr-labels';
import { flightsWith, type Keyframe } from './keyframe';
import { intersects, textBox, type Text } from './labels';
import { laneMark, rowControlPlace, ruler } from './lanes';
import { type StageSize } from './layout';
import { laneOf, type StageLayout } from './regions';
import { linksOf } from './links';
import { messageLabels, messageWords, quietLabels } from './message-labels';
import { isChecked } from './message-words';
import { miniMapOf } from './mini-map';
import { notesOf } from './notes';
import { partitionBar, type PartitionBar } from './partition-bar';
import type { Picture } from './picture';
import { pendingChanges } from './replicas';
import { chosenRequests, requestsOf } from './requests';
import { roomsOf } from './rooms';
import { rowNotes } from './row-notes';
import { withRows } from './rows';
import { sessionRings } from './sessions';
import { SIGN_RADIUS } from './sizes';
import { cardsOf } from './stage-cards';
import { tween, withGetter } from './tween';
import { followerProgressOf, watermarksOf } from './watermarks';
import type { Wording } from './wording';
import { zoneBands } from './zones';

/** The parts of the layout's input that come from the run. They are the same for all of its frames. */
export function contentsOf(
  { view, staging, partition }: FrameData,
  internals: readonly Internal[],
): Required<
  Pick<
    StageSize,
    | 'brokers'
    | 'hasController'
    | 'hasConditions'
    | 'hasEpochs'
    | 'internals'
    | 'hasPartitionBar'
    | 'longestLog'
  >
> {
  const isUnused = staging.unusedCards.includes('controller') && !isComplete(internals);
  return {
    brokers: view.brokers.map(({ brokerId }) => brokerId),
    hasController: view.capabilities.controller && !isUnused,
    // A side-by-side comparison has only half a screen, which is too little for MiniKafka's conditions.
    hasConditions: !view.capabilities.controller && staging.use !== 'comparison',
    hasEpochs: staging.coloursEpochs || internals.includes('epochCache'),
    internals,
    longestLog: isComplete(internals) ? null : staging.longestLog,
    hasPartitionBar: partition !== undefined,
  };
}

/** A keyframe's picture, with the layout that other code needs to draw more marks on it. */
export interface Scene extends Pick<Backdrop, 'layout' | 'columns' | 'cards'> {
  readonly picture: Picture;
  /** The brokers inside the ISR's outline. */
  readonly isr: readonly BrokerId[];
  /** The bar with the partition's name; null unless the stage shows one of several partitions. */
  readonly bar: PartitionBar | null;
}

export function sceneOf(
  keyframe: Keyframe,
  regions: StageLayout,
  attention?: Attention & { readonly wording?: Wording | undefined },
): Scene {
  const { frame } = keyframe;
  const { view } = frame;
  const emphasis = emphasisOf(keyframe, regions.internals, attention);
  const layout = withRows(
    regions,
    keyframe,
    regions.hasCards && !emphasis.unusedCards.includes('consumer'),
  );
  const flights = flightsWith(keyframe, emphasis.selected);
  const columns = columnsOf(frame, layout);
  const lanes = view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    return lane === undefined ? [] : [laneMark({ frame, layout, columns, lane, broker, emphasis })];
  });
  const isRejecting = flights.some((flight) => isChecked(flight) && flight.check?.error !== null);
  const cards = cardsOf(
    frame,
    layout,
    { ...emphasis, wording: attention?.wording, isRejecting },
    flights,
  );
  const waiting = frame.produceRequests.promises.filter(({ status }) => status === 'pending');
  const writtenTo =
    waiting.length > 0
      ? waiting.map(({ broker }) => broker ?? view.partition.leader)
      : [view.partition.leader];
  const backdrop = {
    writtenTo,
    view,
    layout,
    columns,
    emphasis,
    lanes,
    cards,
    taken: [
      ...cards.map(({ box }) => box),
      ...(layout.stacked ? [] : [layout.comparison ?? []].flat()),
    ],
  };

  const others = chosenRequests(
    flights.filter(({ message }) => !isFetch(message)),
    emphasis,
  );
  const fetching = flights.filter(({ message }) => isFetch(message));
  const ofConsumers = fetching.filter(({ message }) => endsOf(message).requester === 'client');
  const { wires: fetchWires, uses } = fetchWiresOf(fetching, backdrop);
  const { wires, links } = linksOf([...others, ...fetching], fetchWires, backdrop);
  for (const link of links)
    if (link.state !== 'open') backdrop.taken.push(boxAt(link, square(2 * SIGN_RADIUS)));
  // A consumer's fetch that is being checked is placed before the producer's requests, with which it shares a wire.
  const early = ofConsumers.some(isChecked) ? fetchesOf(fetchWires, ofConsumers, backdrop) : null;
  const requests = requestsOf(others, backdrop);
  const fetches = early ?? fetchesOf(fetchWires, ofConsumers, backdrop);
  const all = [...requests, ...fetches];

  const conditions = conditionsOf(keyframe, layout);
  const rooms = roomsOf({ uses, wires, conditions }, backdrop);
  const comparisons = comparisonsOf(all, rooms, backdrop);
  const words = messageWords(
    all,
    backdrop,
    comparisons.some(({ isQuiet }) => !isQuiet),
  );
  const errors = messageLabels(
    words.filter(({ testId }) => testId === 'rejection-error'),
    rooms,
  );
  const notes = [...(attention?.wording?.notes(frame) ?? []), ...notesOf(frame)].filter(
    ({ highlight }) => highlight !== 'lag' || conditions.length === 0,
  );
  const hasOffsets = !emphasis.withheld.includes('logEndOffset');
  const caption: Text = {
    key: 'caption',
    text: t().offset,
    x: layout.log.x - 6,
    y: layout.rulerY,
    anchor: 'end',
    tone: 'ink2',
  };
  const rulerX = hasOffsets ? textBox(caption).x - 6 : layout.log.x;
  const minimum = minimumPlace(layout, rulerX);
  const labels = [
    ...isrLabels(view, layout, { emphasis, rulerX, hasControl: minimum !== null }),
    ...errors,
    ...sessionRings(rooms, backdrop),
    ...rowNotes(notes, rooms, backdrop),
    ...messageLabels(
      words.filter(({ testId }) => testId !== 'rejection-error'),
      rooms,
    ),
  ];
  const unnamed = all.filter(
    ({ flight: { message } }) =>
      !words.some(({ request }) => request.flight.message.kind === message.kind),
  );
  const gates = gatesOf(all, backdrop);
  const taken = [...labels, ...comparisons, ...all].map(({ box }) => box);
  taken.push(...links.map((link) => boxAt(link, square(2 * SIGN_RADIUS))));
  taken.push(...gates.map((gate) => boxAt(gate, { width: 8, height: gate.size + 8 })));
  labels.push(...quietLabels(unnamed, [...backdrop.taken, ...taken], backdrop));
  // A row's internals, conditions and leader epoch are hidden where a label or a comparison overlaps them.
  const isClear = (box: Box): boolean =>
    ![...labels, ...comparisons].some((each) => intersects(grow(each.box, -1), box));
  const watermarks = watermarksOf(backdrop);
  const isr = view.open && !emphasis.withheld.includes('isr') ? view.partition.isr : [];
  const picture: Picture = {
    enclosure: enclosurePath(layout, lanes, { from: isr, to: isr, change: 1 }),
    ruler: hasOffsets ? [caption, ...ruler(columns, layout)] : [],
    miniMap: hasOffsets ? miniMapOf(view, columns, layout) : null,
    zoneBands: zoneBands(view, layout, cards.find(({ name }) => name === 'consumer')?.box),
    lanes: lanes.map((lane) => ({
      ...lane,
      epoch: lane.epoch.every((text) => isClear(textBox(text))) ? lane.epoch : [],
      details: lane.details.filter((text) => isClear(textBox(text))),
    })),
    conditions: conditions.filter(({ box }) => isClear(box)),
    cards,
    crown: crownOf(view, layout),
    watermarks,
    progress: followerProgressOf(backdrop),
    wires,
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
    gates,
    halos: halosOf({ requests: all, comparisons, labels, watermarks }, backdrop),
    controls: controlPlaces({ layout, cards, labels, minimum }),
  };
  const bar =
    frame.partition === undefined || layout.partitionBar === null
      ? null
      : partitionBar(frame.partition, layout.partitionBar);
  return { layout, columns, cards, picture, isr, bar };
}

function controlPlaces(
  given: Pick<Picture, 'cards' | 'labels'> & { layout: StageLayout; minimum: ControlPlace | null },
): readonly ControlPlace[] {
  const { layout, cards, labels, minimum } = given;
  if (layout.controls === null) return [];
  const isr = labels.find(({ key }) => key === 'isr')?.box ?? layout.cluster;
  const onCards = cardControlPlaces(cards);
  return [
    ...onCards.filter(({ key }) => key === 'producer'),
    minimum ?? { key: 'isr', box: isr, isFree: false },
    ...layout.lanes.map((lane) => rowControlPlace(lane, layout)),
    ...onCards.filter(({ key }) => key === 'controller'),
    ...(layout.calls === null ? [] : [{ key: 'calls', box: layout.calls, isFree: true } as const]),
  ];
}

/** Interpolates between two scenes; `share` gives the progress from 0 to 1. The ISR's outline follows the rows as they move. */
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
    // If the ISR or the leader changes, texts switch at once, so the controller's card shows the decision before the marks move.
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

/** When the logs scroll, new records enter at their position in the `former` columns, and scroll with the others. */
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
