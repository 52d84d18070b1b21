/** A broker's row: its name, its state, its disks, its faults, and the load of the partitions that it leads. */
import { thingOf } from '#core/control';
import type { BrokerId } from '#core/ids';
import { hasHalted } from '#core/log-dir-view';
import type { FrameData, PartitionSummary } from '#worker/protocol/index';
import { middleOf, type Box } from '../../../ui/layout/geometry';
import { widthTakenBy, type ControlPlace } from '../../stage/layout/controls';
import { faultWordings } from '../../stage/layout/faults';
import {
  headIn,
  headSizeFor,
  processStatus,
  type Head,
  type Status,
} from '../../stage/layout/head';
import { widthOf, type Text, type Tone } from '../../stage/layout/labels';
import { troublesOf } from '../../stage/layout/log-dirs';
import { isDown, type Broker } from '../../stage/layout/replicas';
import t from '#texts/cluster';
import { describeBroker } from './describe';
import { diskMarks, type DiskMark } from './disks';
import type { Grid } from './grid';

export interface RowMark {
  readonly brokerId: BrokerId;
  readonly box: Box;
  readonly state: Broker['state'];
  /** Of its process, its disks or its links. */
  readonly hasFault: boolean;
  readonly head: Head;
  readonly controls: ControlPlace;
  /** The name of its load. */
  readonly texts: readonly Text[];
  readonly disks: readonly DiskMark[];
  /** The bar, and the share of all partitions that the broker serves as their leader. */
  readonly load: { readonly box: Box; readonly share: number } | null;
  readonly description: string;
}

/** The load's bar at the foot of the head, with its name if that has room. */
function loadBar(head: Box): { box: Box; texts: readonly Text[]; room: number } {
  const isNamed = head.height >= 84 && head.width >= 100;
  const [room, height] = isNamed ? [head.height >= 100 ? 34 : 22, 14] : [12, 7];
  const y = head.y + head.height - room / 2 - 2;
  const name: Text = { text: t().load, tone: 'ink2', x: head.x + 10, y };
  const x = isNamed ? name.x + widthOf(name) + 7 : head.x + 7;
  const box = { x, y: y - height / 2, width: head.x + head.width - 6 - x, height };
  return { box, texts: isNamed ? [name] : [], room };
}

export function rowMark(
  broker: Broker,
  given: { frame: FrameData; partitions: readonly PartitionSummary[]; grid: Grid; box: Box },
): RowMark {
  const { frame, partitions, grid, box } = given;
  const { view, staging } = frame;
  const { brokerId, state } = broker;
  const { headWidth, rowControls } = grid;
  const width = headWidth - widthTakenBy(rowControls);
  const status = processStatus(frame, broker);
  const wordings = faultWordings(view, brokerId).map((words) => words.join(' '));
  const leads = partitions.filter(({ leader }) => leader === brokerId).length;
  const showsLoad = staging.use !== 'lesson' || staging.lessonHighlights.includes('replicaList');
  const troubles = troublesOf(broker);
  // The words of a fault need the room more.
  const hasFault = troubles.length + wordings.length > 0;
  const bar = showsLoad && !hasFault && box.height >= 62 ? loadBar({ ...box, width }) : null;
  const words = { ...box, width: width - 1, height: box.height - (bar?.room ?? 0) };
  const worded = ([text = '', ...shorter]: readonly string[], tone: Tone): Status => ({
    text,
    shorter,
    tone,
    bold: true,
  });
  const disks = troubles.flatMap(({ wordings: texts, tone, remark }): Status[] => [
    ...(grid.diskStrip > 0 ? [] : [worded(texts, tone)]),
    ...(remark === null || (troubles.length > 1 && grid.diskStrip === 0)
      ? []
      : [{ text: remark, tone }]),
  ]);
  const statuses: Status[] = [
    ...(status === null ? [] : [status]),
    ...disks,
    ...(isDown(broker) || wordings.length === 0 ? [] : [worded(wordings, 'warn')]),
    ...(isDown(broker) || (status !== null && leads === 0)
      ? []
      : [{ text: t().leads(leads), tone: 'ink2' } as const]),
  ];
  const shelf = {
    x: box.x + headWidth,
    y: box.y + 2,
    width: grid.diskStrip - 4,
    height: box.height - 4,
  };
  return {
    brokerId,
    box,
    state,
    controls: {
      key: thingOf(brokerId),
      isFree: rowControls !== null,
      box: rowControls
        ? { x: box.x + width, y: middleOf(box) - rowControls.height / 2, ...rowControls }
        : box,
    },
    hasFault: hasFault || state !== 'running',
    head: headIn(words, {
      ...broker,
      size: headSizeFor(words),
      statuses,
      zones: grid.zoneStrip > 0 ? [] : view.zones,
    }),
    disks: grid.diskStrip > 0 ? diskMarks(broker, partitions, shelf) : [],
    load: bar && { box: bar.box, share: state === 'running' ? leads / partitions.length : 0 },
    texts: bar?.texts ?? [],
    description: describeBroker(broker, {
      view,
      partitions,
      notes: [
        ...(status === null || (state !== 'running' && !hasHalted(broker)) ? [] : [status.text]),
        ...troubles.map((trouble) => trouble.wordings[0]),
        ...wordings.slice(0, 1),
      ],
    }),
  };
}
