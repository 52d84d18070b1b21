/** What the cluster view shows of one frame. It is computed once per frame; transitions.ts and requests.ts have what moves. */
import { EMPTY_SCOREBOARD } from '#core/scoreboard';
import type { BrokerId } from '#core/ids';
import type { FrameData, PartitionSummary, WholeCluster } from '#worker/protocol/index';
import { bottomOf, grow, type Box } from '../../../ui/layout/geometry';
import { cardControlPlaces, type Card } from '../../stage/layout/cards';
import { CONTROL, controlSize, type ControlPlace } from '../../stage/layout/controls';
import type { Emphasis } from '../../stage/layout/emphasis';
import { widthOf, type Text } from '../../stage/layout/labels';
import type { LinkMark, Wire } from '../../stage/layout/links';
import t from '#texts/cluster';
import { rowMark, type RowMark } from './broker-rows';
import { cardsOf, hasConsumer } from './cards';
import { withAllClients } from './clients';
import { describePartition } from './describe';
import { laneX, rowOf, type Grid, type GridSize } from './grid';
import { headingOf, topicHeadings, type TopicHeading } from './headings';
import type { KeyedCard } from './key-tags';
import { linkMarks } from './links';
import { replicaMarks, type ReplicaMark } from './replicas';
import { zoneBands, type ZoneBand } from './zone-bands';

export interface Column {
  readonly name: string;
  /** From its own heading to the last row. */
  readonly box: Box;
  readonly heading: readonly Text[];
  readonly replicas: readonly ReplicaMark[];
  /** Its column of the grid, and the x of its lane. */
  readonly place: Box;
  readonly lane: number;
  readonly isr: readonly BrokerId[];
  /** Null without a leader. It is hollow while the leader cannot work. */
  readonly crown: (Box & { readonly isHollow: boolean }) | null;
  /** Its heading has a halo. */
  readonly isSubject: boolean;
  readonly description: string;
}

export interface ClusterScene {
  readonly rows: readonly RowMark[];
  readonly topics: readonly TopicHeading[];
  readonly columns: readonly Column[];
  readonly zones: readonly ZoneBand[];
  /** A small enclosure with its meaning, above the brokers' names. */
  readonly isrKey: { readonly box: Box; readonly text: Text };
  readonly cards: readonly KeyedCard[];
  readonly links: readonly (LinkMark & Wire)[];
  /** Says that columns can be opened, where there is room for it. */
  readonly hint: readonly Text[];
  readonly controls: readonly ControlPlace[];
}

interface SceneLook {
  /** The columns that stand out. */
  readonly changed: readonly number[];
  readonly coloursEpochs: boolean;
}

const NO_CLUSTER: WholeCluster = {
  partitions: [],
  changed: [],
  keys: [],
  plan: null,
  lostValues: [],
  scoreboard: EMPTY_SCOREBOARD,
  stuckMs: 0,
};

export function clusterOf({ cluster }: FrameData): WholeCluster {
  return cluster ?? NO_CLUSTER;
}

/** What a frame needs of the grid. */
export function gridContents(
  frame: FrameData,
): Omit<GridSize, 'width' | 'height' | 'scale' | 'phone'> {
  const { lessonHighlights } = frame.staging;
  return {
    brokers: frame.view.brokers.map(({ brokerId }) => brokerId),
    names: clusterOf(frame).partitions.map(({ name }) => name),
    hasConsumer: hasConsumer(frame),
    zones: frame.view.zones?.flatMap(({ name, brokers }) => (brokers.length > 0 ? name : [])) ?? [],
    weights: clusterOf(frame).plan?.weights,
    hasDisks:
      lessonHighlights.includes('logDirs') ||
      frame.view.brokers.some(({ logDirs = [] }) => logDirs.length > 1),
    hasReplicaLists: lessonHighlights.includes('replicaList'),
  };
}

/** Every former leader thinks that it leads until its metadata arrives. A lesson says so only if one of its stills does. */
function withLastingRoles(partition: PartitionSummary, { passage }: FrameData): PartitionSummary {
  const hasDeposed = ({ replicas }: PartitionSummary) =>
    replicas.some(({ role }) => role === 'deposed');
  if (passage === undefined || !hasDeposed(partition)) return partition;
  if ([passage.from, passage.to].some((still) => clusterOf(still).partitions.some(hasDeposed)))
    return partition;
  return {
    ...partition,
    replicas: partition.replicas.map((each) =>
      each.role === 'deposed' ? { ...each, role: 'outOfSync' } : each,
    ),
  };
}

function columnsOf(
  frame: FrameData,
  grid: Grid,
  { changed, coloursEpochs }: SceneLook,
): readonly Column[] {
  const { view, staging } = frame;
  const showsLogDirs = staging.lessonHighlights.includes('logDirs');
  const showsUncommitted = !staging.withheld.includes('uncommitted');
  return clusterOf(frame).partitions.flatMap((partition, index): Column | [] => {
    const column = grid.columns[index];
    if (column === undefined) return [];
    const isSubject = changed.includes(index);
    const heading = headingOf(partition, column, grid.heading);
    const y = (heading[0]?.y ?? column.y) - grid.heading.lineHeight / 2 - 2;
    const readReplicas = (view.clients?.consumers ?? []).flatMap((consumer) =>
      consumer.partition === index ? (consumer.readReplica ?? []) : [],
    );
    const replicas = replicaMarks(withLastingRoles(partition, frame), {
      grid,
      column,
      view,
      showsUncommitted,
      showsLogDirs,
      readReplicas,
      coloursEpochs,
      showsPreferred: staging.use !== 'lesson' || grid.heading.hasReplicaLists,
      longestLog: clusterOf(frame).plan?.longestLog,
    });
    const leader = replicas.find(({ brokerId }) => brokerId === partition.leader);
    return {
      name: partition.name,
      box: { x: column.x + 1, y, width: column.width - 2, height: bottomOf(column) + 3 - y },
      heading,
      replicas,
      place: column,
      lane: laneX(grid, column),
      isr: partition.isr,
      crown:
        leader === undefined
          ? null
          : { ...leader.seat, isHollow: leader.down || leader.role === 'offline' },
      isSubject,
      description: describePartition(partition),
    };
  });
}

export function clusterScene(frame: FrameData, grid: Grid, emphasis: Emphasis): ClusterScene {
  const look = { changed: changedColumns(frame, emphasis), coloursEpochs: emphasis.coloursEpochs };
  const { view } = frame;
  const { partitions } = clusterOf(frame);
  const cards = cardsOf(withAllClients(frame), { partitions, grid, isAtRest: emphasis.isStop });
  const names = partitions.map(({ name }) => name);
  const rows = view.brokers.flatMap((broker) => {
    const row = rowOf(grid, broker.brokerId);
    return row === undefined ? [] : rowMark(broker, { frame, partitions, grid, box: row.box });
  });
  return {
    rows,
    topics: grid.heading.nameSize === null ? topicHeadings(names, grid.columns) : [],
    columns: columnsOf(frame, grid, look),
    zones: zoneBands(view, grid),
    isrKey: isrKeyOf(grid),
    cards,
    links: linkMarks(view, grid),
    hint: hintOf(grid, cards),
    controls: [
      ...cardControlPlaces(cards),
      ...minimumPlace(grid),
      ...rows.map((row) => row.controls),
    ],
  };
}

/** The minimum's buttons stand under the key to the ISR, where there is room for them. */
function minimumPlace(grid: Grid): readonly ControlPlace[] {
  const { controls, scale, area, headWidth } = grid;
  if (controls?.hasMinimum !== true) return [];
  const height = controlSize(controls, scale);
  const key = isrKeyOf(grid).box;
  const box = { x: key.x, y: bottomOf(key) + 6, width: 2 * height + CONTROL.minimum, height };
  return box.width <= headWidth && bottomOf(box) < area.y
    ? [{ key: 'isr', box, isFree: true }]
    : [];
}

function isrKeyOf({ area, columns: [first = area] }: Grid): ClusterScene['isrKey'] {
  const box = { x: area.x + 4, y: first.y + 4, width: 16, height: 14 };
  const text: Text = { text: t().isrKey, tone: 'accent', x: box.x + 21, y: box.y + 7 };
  return { box, text: text.x + widthOf(text) <= first.x ? text : { ...text, text: 'ISR' } };
}

function hintOf({ arrangement, controller }: Grid, cards: readonly Card[]): readonly Text[] {
  const y = bottomOf(cards.at(-1)?.box ?? controller) + 20;
  const hint: Text = { text: t().openHint, tone: 'ink2', x: controller.x, y };
  const fits = y + 8 <= bottomOf(controller) && widthOf(hint) <= grow(controller, 4).width;
  return arrangement === 'wide' && fits ? [hint] : [];
}

/** The partitions whose leader differs between the two stills. A step about preferred leaders is about no others. */
function electionsOnTheWay({ passage }: FrameData): readonly number[] {
  if (passage === undefined) return [];
  const former = clusterOf(passage.from).partitions;
  return clusterOf(passage.to).partitions.flatMap(({ leader }, index) =>
    leader === former[index]?.leader ? [] : index,
  );
}

/**
 * The columns that stand out. On the way to a lesson's still they are those of that still, so they stand out before they
 * change. None does up to a question, which can be about any of them, or during any other playback.
 */
function changedColumns(frame: FrameData, { isStop, isFocused }: Emphasis): readonly number[] {
  const { passage } = frame;
  if (passage?.isAsked === true || (isStop ? !isFocused : passage === undefined)) return [];
  const { partitions, ...still } = clusterOf(passage?.to ?? frame);
  const elected = frame.staging.named.includes('replicaList') ? electionsOnTheWay(frame) : [];
  const changed = elected.length > 0 ? elected : still.changed;
  return changed.length < partitions.length ? changed : [];
}
