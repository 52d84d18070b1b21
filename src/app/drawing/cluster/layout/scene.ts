/** What the cluster view shows of one frame. It is computed once per frame; transitions.ts and flights.ts have what moves. */
import type { FrameData, WholeCluster } from '../../../../worker/protocol';
import { bottomOf, grow, middleOf, type Box } from '../../../ui/layout/geometry';
import type { Card } from '../../stage/layout/cards';
import type { Emphasis } from '../../stage/layout/emphasis';
import { widthOf, type Text } from '../../stage/layout/labels';
import type { LinkMark } from '../../stage/layout/links';
import { cluster as t } from '../messages/cluster';
import { rowMark, type RowMark } from './broker-rows';
import { cardsOf, hasConsumer } from './cards';
import { withAllClients } from './clients';
import { describePartition } from './describe';
import { bandX, rowOf, type Grid, type GridSize } from './grid';
import { headingOf, topicHeadings, type TopicHeading } from './headings';
import { linkMarks } from './links';
import { replicaMarks, type ReplicaMark } from './replicas';

export interface Column {
  readonly name: string;
  /** From its own heading to the last row. */
  readonly box: Box;
  readonly heading: readonly Text[];
  readonly replicas: readonly ReplicaMark[];
  /** The band from the first member of the ISR to the last; null for an empty ISR. */
  readonly band: { readonly x: number; readonly top: number; readonly bottom: number } | null;
  readonly description: string;
}

export interface ClusterScene {
  readonly rows: readonly RowMark[];
  readonly topics: readonly TopicHeading[];
  readonly columns: readonly Column[];
  readonly cards: readonly Card[];
  readonly links: readonly LinkMark[];
  /** Says that columns can be opened, where there is room for it. */
  readonly hint: readonly Text[];
}

const NO_CLUSTER: WholeCluster = {
  partitions: [],
  changed: [],
  lostValues: [],
  scoreboard: null,
  stuckMs: 0,
};

export function clusterOf({ cluster }: FrameData): WholeCluster {
  return cluster ?? NO_CLUSTER;
}

/** What a frame needs of the grid. */
export function gridContents(
  frame: FrameData,
): Pick<GridSize, 'brokers' | 'names' | 'hasConsumer' | 'hasZones'> {
  return {
    brokers: frame.view.brokers.map(({ brokerId }) => brokerId),
    names: clusterOf(frame).partitions.map(({ name }) => name),
    hasConsumer: hasConsumer(frame),
    hasZones: frame.view.zones !== undefined,
  };
}

export function columnsOf(frame: FrameData, grid: Grid): readonly Column[] {
  const { view, staging } = frame;
  const showsReplicas = staging.named.includes('replicaList');
  const showsLogDirs = staging.named.includes('logDirs');
  const showsUncommitted = !staging.withheld.includes('uncommitted');
  return clusterOf(frame).partitions.flatMap((partition, index): Column | [] => {
    const column = grid.columns[index];
    if (column === undefined) return [];
    const heading = headingOf(partition, column, { ...grid.heading, showsReplicas });
    const y = (heading[0]?.y ?? column.y) - 11;
    const members = partition.isr.flatMap((id) => rowOf(grid, id)?.box ?? []).map(middleOf);
    const readReplicas = (view.clients?.consumers ?? []).flatMap((consumer) =>
      consumer.partition === index ? (consumer.readReplica ?? []) : [],
    );
    const band = {
      x: bandX(grid, column),
      top: Math.min(...members),
      bottom: Math.max(...members),
    };
    return {
      name: partition.name,
      box: { x: column.x + 1, y, width: column.width - 2, height: bottomOf(column) + 3 - y },
      heading,
      replicas: replicaMarks(partition, {
        grid,
        column,
        view,
        showsUncommitted,
        showsLogDirs,
        readReplicas,
      }),
      band: members.length === 0 ? null : band,
      description: describePartition(partition),
    };
  });
}

export function clusterScene(given: FrameData, grid: Grid, isAtRest: boolean): ClusterScene {
  // The view is that of any one partition, so its leader must not decide which end of a link is cut off.
  const view = { ...given.view, partition: { ...given.view.partition, leader: null } };
  const frame = { ...given, view };
  const { partitions } = clusterOf(frame);
  const cards = cardsOf(withAllClients(frame), { partitions, grid, isAtRest });
  const names = partitions.map(({ name }) => name);
  return {
    rows: view.brokers.flatMap((broker) => {
      const row = rowOf(grid, broker.brokerId);
      return row === undefined ? [] : rowMark(broker, { frame, partitions, grid, box: row.box });
    }),
    topics: grid.heading.nameSize === null ? topicHeadings(names, grid.columns) : [],
    columns: columnsOf(frame, grid),
    cards,
    links: linkMarks(view, grid),
    hint: hintOf(grid, cards),
  };
}

function hintOf({ arrangement, controller }: Grid, cards: readonly Card[]): readonly Text[] {
  const y = bottomOf(cards.at(-1)?.box ?? controller) + 20;
  const hint: Text = { text: t().openHint, tone: 'ink2', x: controller.x, y };
  const fits = y + 8 <= bottomOf(controller) && widthOf(hint) <= grow(controller, 4).width;
  return arrangement === 'wide' && fits ? [hint] : [];
}

/** The columns that stand out. During playback none does, or the picture would flicker. */
export function changedColumns(
  frame: FrameData,
  {
    isAtRest,
    isStepping,
    isOverview,
  }: Pick<Emphasis, 'isAtRest'> & Record<'isStepping' | 'isOverview', boolean>,
): readonly number[] {
  const { changed, partitions } = clusterOf(frame);
  return (isAtRest || isStepping) && !isOverview && changed.length < partitions.length
    ? changed
    : [];
}
