/** A broker's row: its name, its state, its disks, its faults, and the load of the partitions that it leads. */
import type { BrokerId } from '#core/ids';
import { hasHalted } from '#core/log-dir-view';
import type { FrameData, PartitionSummary } from '#worker/protocol/index';
import { clamp, middleOf, type Box, type Point } from '../../../ui/layout/geometry';
import { wrapWords } from '../../../ui/layout/text';
import { fitted, fontOf, widthOf, type Line, type Text } from '../../stage/layout/labels';
import { processStatus } from '../../stage/layout/lanes';
import { faultWordings } from '../../stage/layout/links';
import { troublesOf } from '../../stage/layout/log-dirs';
import { isDown, type Broker } from '../../stage/layout/replicas';
import { withZone } from '../../stage/layout/zones';
import { stage } from '../../stage/messages/stage';
import { cluster as t } from '../messages/cluster';
import { describeBroker } from './describe';
import { diskMarks, type DiskMark } from './disks';
import type { Grid } from './grid';

export interface RowMark {
  readonly brokerId: BrokerId;
  readonly box: Box;
  readonly state: Broker['state'];
  /** Of its process, its disks or its links. */
  readonly hasFault: boolean;
  readonly badge: Point | null;
  readonly texts: readonly Text[];
  readonly disks: readonly DiskMark[];
  /** The bar, and the share of all partitions that the broker serves as their leader. */
  readonly load: { readonly box: Box; readonly share: number } | null;
  readonly description: string;
}

export const BADGE_RADIUS = 19;
const BADGE_ROOM = 58;

function shorter(status: Line): Line {
  if (status.text === stage().shuttingDown) return { ...status, text: t().stopping };
  return status.text.startsWith(stage().paused) ? { ...status, text: stage().paused } : status;
}

/** The first wording that fits on `most` lines. A broker's number stays with its word. */
function faultLines(
  wordings: readonly string[],
  { room, most }: { room: number; most: number },
): readonly Line[] {
  const font = fontOf({ bold: true });
  return (
    wordings
      .map((text) => wrapWords(text.split(/ (?!\d)/), { room, font }))
      .map((texts) => texts.map((text): Line => ({ text, tone: 'warn', bold: true })))
      .find((lines) => lines.length <= most && lines.every((line) => widthOf(line) <= room)) ?? []
  );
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
  const { hasBadge, width } = grid.head;
  const indent = hasBadge ? BADGE_ROOM : width < 90 ? 5 : 10;
  const room = width - indent - 1;
  const fits = (line: Line): boolean => widthOf(line) <= room;

  const name = { text: stage().broker(brokerId), bold: true, size: hasBadge ? 19 : 15 };
  const status = processStatus(frame, broker);
  const wordings = faultWordings(view, brokerId).map((words) => words.join(' '));
  const leads = partitions.filter(({ leader }) => leader === brokerId).length;
  const showsLoad = staging.use !== 'lesson' || staging.lessonTopics.includes('replicaList');
  const troubles = troublesOf(broker);
  // The words of a fault need the room more.
  const hasFault = troubles.length + wordings.length > 0;
  const bar = showsLoad && !hasFault && box.height >= 62 ? loadBar({ ...box, width }) : null;
  const words = { ...box, height: box.height - (bar?.room ?? 0) };
  const spacing = words.height >= 76 ? 19 : 17;
  const maxLines = clamp(Math.floor((words.height - 2) / 16.5), { min: 2, max: 4 });
  const zones = grid.zoneStrip > 0 ? [] : (view.zones ?? []);
  // The zone keeps its line where there are three.
  const kept = zones.length > 0 && maxLines > 2 ? maxLines - 1 : maxLines;
  const disks = troubles.flatMap(({ wordings: texts, tone, remark }): Line[] => {
    if (grid.diskStrip > 0) return remark === null ? [] : [{ text: remark, tone }];
    const lines = texts.map((text): Line => ({ text, tone, bold: true }));
    const line = lines.find(fits) ?? { text: texts.at(-1) ?? '', tone };
    return remark === null || troubles.length > 1 ? [line] : [line, { text: remark, tone }];
  });
  const facts: Line[] = [
    ...(status === null ? [] : [fits(status) ? status : shorter(status)]),
    ...disks,
    ...(isDown(broker)
      ? []
      : faultLines(wordings, {
          room,
          most: Math.max(1, kept - disks.length - (status === null ? 1 : 2)),
        })),
    ...(isDown(broker) || (status !== null && leads === 0)
      ? []
      : [{ text: t().leads(leads), tone: 'ink2' } as const]),
  ];
  const title = [name, { ...name, size: 14 }].find(fits) ?? { ...name, text: `${brokerId}` };
  const lines = withZone(
    [title, ...facts].slice(0, kept).map((line) => fitted(line, room)),
    { zones, brokerId, room, maxLines },
  );
  const shelf = {
    x: box.x + width,
    y: box.y + 2,
    width: grid.diskStrip - 4,
    height: box.height - 4,
  };
  return {
    brokerId,
    box,
    state,
    hasFault: hasFault || state !== 'running',
    badge: hasBadge ? { x: box.x + 31, y: middleOf(words) } : null,
    disks: grid.diskStrip > 0 ? diskMarks(broker, partitions, shelf) : [],
    load: bar && { box: bar.box, share: state === 'running' ? leads / partitions.length : 0 },
    texts: lines
      .flatMap((phrases, index): Text[] =>
        phrases.map(({ indent: own = 0, ...phrase }) => ({
          ...phrase,
          x: box.x + indent + own,
          y: middleOf(words) + (index - (lines.length - 1) / 2) * spacing,
        })),
      )
      .concat(bar?.texts ?? []),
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
