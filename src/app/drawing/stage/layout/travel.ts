/** Where each message is on its path at one moment. This is all of the traffic that is computed for every paint. */
import type { MessageView } from '../../../../core/view';
import type { Moment } from '../../../run/moment';
import type { Flight, Motion } from '../../../run/motion';
import type { Box, Point } from '../../../ui/layout/geometry';
import { between } from './between';
import { cellBox, type Columns } from './columns';
import { centerOf, type Label } from './labels';
import { cellText, type Cell } from './lanes';
import { laneOf, type StageLayout } from './layout';
import { pointAlong, type Path } from './paths';
import { boxAt } from './spots';
import { HEAD_START, type Way } from './traffic';

/** A message on its way: a dot with a label, or the records that it carries. */
export interface FlightMark extends Pick<
  Way,
  'key' | 'messageId' | 'arrow' | 'tone' | 'isFaint' | 'label' | 'bar' | 'description'
> {
  readonly state: 'moving' | 'held' | 'lost';
  /** False for a bare arrow, which is too small a target, and for a message that is only implied. */
  readonly isSelectable: boolean;
  /** Null where a label or a record stands for the message. */
  readonly dot: Point | null;
  /** Where the path ends. */
  readonly tip: Point;
  /** The first record; a batch is a stack. */
  readonly cargo: (Cell & { readonly stacked: boolean; readonly committed: boolean }) | null;
}

interface Travel {
  readonly moment: Moment;
  readonly motion: Motion;
  readonly layout: StageLayout;
  readonly columns: Columns;
}

export function flightMarks(ways: readonly Way[], travel: Travel): readonly FlightMark[] {
  const isAtRest = travel.motion.pace === 'still';
  return ways.map((way): FlightMark => {
    const { key, messageId, arrow, tone, isFaint, bar, description, path, label, run } = way;
    const flight =
      travel.motion.flights.find(({ message }) => message.id === messageId) ?? way.flight;
    const isTravelling = way.flight !== null && flight !== null && flight.progress < 1;
    const isHeld = flight?.held === true || (isAtRest && way.flight?.held === true);
    const state = flight?.lost === true ? 'lost' : isHeld ? 'held' : 'moving';
    const share = flight === null ? 1 : shareOf(flight, travel);
    const cargo = flight === null || !way.hasCargo ? null : cargoOf(way, flight, share, travel);
    const hasDot = isTravelling && cargo === null && !(isAtRest && label !== null);
    return {
      key,
      messageId,
      arrow,
      tone,
      isFaint,
      bar,
      description,
      state,
      isSelectable:
        way.flight !== null && (messageId ?? -1) >= 0 && (isTravelling || label !== null),
      label: label === null || run.length < 2 ? label : slid(label, run, share),
      dot: hasDot && (!isAtRest || isFaint) ? pointAlong(path, share) : null,
      tip: path.at(-1) ?? { x: 0, y: 0 },
      cargo,
    };
  });
}

/** How far along its path a flight is drawn. The path of a lost one ends where it is lost, half-way. */
function shareOf({ message, progress, lost }: Flight, { moment, motion }: Travel): number {
  const isKnown = moment.before?.view.messages.some(({ id }) => id === message.id) ?? true;
  const isSentNow = message.id >= 0 && message.sentMs === moment.frame.view.nowMs;
  const launch = isKnown ? 1 : isSentNow ? motion.change : Math.min(1, progress * 3);
  const start = (message.kind === 'Produce' ? HEAD_START / 4 : HEAD_START) * launch;
  return between({ from: start, to: 1 }, lost ? Math.min(1, 2 * progress) : progress);
}

function slid(label: Label, run: readonly Box[], share: number): Label {
  const place = share * (run.length - 1);
  const from = run[Math.floor(place)] ?? label.box;
  const to = run[Math.ceil(place)] ?? from;
  const at = (axis: 'x' | 'y'): number => between({ from: from[axis], to: to[axis] }, place % 1);
  return { ...label, box: { ...label.box, x: at('x'), y: at('y') } };
}

function cargoOf(way: Way, flight: Flight, share: number, travel: Travel): FlightMark['cargo'] {
  const { layout, columns, motion } = travel;
  const { records, to } = flight.message;
  const [record] = records;
  const size = { width: columns.cellWidth, height: columns.cellHeight };
  const box =
    motion.pace === 'still'
      ? way.cargoBox
      : boxAt(
          pointAlong(flight.lost ? way.path : cellToCell(way.path, flight.message, travel), share),
          size,
          layout,
        );
  if (record === undefined || box === null) return null;
  return {
    box,
    ...cellText(record.value, { box }),
    epoch: record.leaderEpoch,
    corner: null,
    stacked: records.length > 1,
    committed: to === 'client',
  };
}

/** A record's whole way: from its cell in the sender's log to the slot where it will land. */
function cellToCell(path: Path, { from, to, records }: MessageView, travel: Travel): Path {
  const { layout, columns, moment } = travel;
  const { brokers } = (moment.before ?? moment.frame).view;
  const offset =
    records[0]?.offset ?? brokers.find(({ brokerId }) => brokerId === to)?.log.endOffset ?? 0;
  const cellAt = (end: MessageView['to']): Point[] => {
    const lane = laneOf(layout, end);
    return lane === undefined ? [] : [centerOf(cellBox(columns, lane, offset))];
  };
  const isRejected = moment.frame.event.type === 'ProduceRejected' && from === 'client';
  return [...cellAt(from), ...path, ...(isRejected ? [] : cellAt(to))];
}
