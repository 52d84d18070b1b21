/** How each message is drawn during one phase of a transition, or at rest. */
import type { MessageView } from '../../../../core/view';
import { endProgressOf } from '../../../../engine/playback/transition';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import type { Box, Point } from '../../../ui/layout/geometry';
import { squeezed, type Size } from './aisles';
import { between } from './between';
import { HEAD_START } from './cargo';
import { widthOf } from './labels';
import { cellText, type Cell } from './lanes';
import { arrowOf, lengthOf } from './paths';
import type { Way } from './traffic';
import {
  alongOf,
  isStanding,
  labelPointOn,
  pointOn,
  type Span,
  type Trajectory,
} from './trajectory';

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
  /** The SVG path of its records' whole way, while they move. */
  readonly trail: string | null;
  /** Where the path ends. */
  readonly tip: Point;
  /** The first record; a batch is a stack. */
  readonly cargo:
    | (Cell & {
        readonly stacked: boolean;
        readonly committed: boolean;
        readonly slot: Size | null;
      })
    | null;
  /** Null if it stands still. Otherwise the dot, the cargo and the label are where the phase begins. */
  readonly trajectory: Trajectory | null;
}

export interface Travel {
  readonly before: FrameData | null;
  readonly frame: FrameData;
  /** The index of the transition's phase; the number of phases at rest. */
  readonly phase: number;
  readonly coloursEpochs: boolean;
}

function isAtRest({ frame, phase }: Travel): boolean {
  return phase === frame.transition.phases.length;
}

export function flightMarks(ways: readonly Way[], travel: Travel): readonly FlightMark[] {
  return ways.map((way): FlightMark => {
    const { key, messageId, arrow, tone, isFaint, bar, description, path, label, flight } = way;
    const isTravelling = flight !== null && flight.progress < 1;
    const trajectory = trajectoryOf(way, travel);
    const point = pointOn(trajectory, 0);
    const box = isAtRest(travel) ? way.cargoBox : way.cargo && squeezed(point, way.cargo.size, []);
    const cargo = flight &&
      box && { ...cellOf(flight.message, box, travel), slot: way.cargo?.slot ?? null };
    const hasDot =
      isTravelling && cargo === null && (!isAtRest(travel) || (isFaint && label === null));
    return {
      key,
      messageId,
      arrow,
      tone,
      isFaint,
      bar,
      description,
      state: flight?.lost === true ? 'lost' : flight?.held === true ? 'held' : 'moving',
      isSelectable: flight !== null && (messageId ?? -1) >= 0 && (isTravelling || label !== null),
      label: label && { ...label, box: { ...label.box, ...labelPointOn(trajectory, 0) } },
      dot: hasDot ? point : null,
      trail: way.cargo === null || isAtRest(travel) ? null : arrowOf(way.cargo.path).line,
      tip: path.at(-1) ?? { x: 0, y: 0 },
      cargo,
      trajectory:
        isAtRest(travel) || (cargo === null && isStanding(trajectory)) ? null : trajectory,
    };
  });
}

/** Where the parts of a mark are. */
export interface Places {
  readonly dot: Box | null;
  readonly cargo: Box | null;
  readonly label: Point | null;
}

/** A record grows to the size of its slot over this last distance. */
const LANDING = 40;

/** The places of a mark's parts when `share` of the phase has passed. They shrink before they cover one of `solids`. */
export function placesOf(mark: FlightMark, share: number, solids: readonly Box[]): Places {
  const { trajectory, dot, cargo, label } = mark;
  const side = mark.isFaint ? 9 : 14;
  const dotAt = (point: Point): Box => squeezed(point, { width: side, height: side }, solids);
  if (trajectory === null)
    return { dot: dot && dotAt(dot), cargo: cargo?.box ?? null, label: label?.box ?? null };
  const point = pointOn(trajectory, share);
  const left = (1 - alongOf(trajectory, share)) * lengthOf(trajectory.path);
  const grown = ({ box, slot }: NonNullable<typeof cargo>, along: keyof Size): number =>
    between({ from: (slot ?? box)[along], to: box[along] }, Math.min(1, left / LANDING));
  return {
    dot: dot && dotAt(point),
    cargo:
      cargo &&
      squeezed(point, { width: grown(cargo, 'width'), height: grown(cargo, 'height') }, solids),
    label: label && (labelPointOn(trajectory, share) ?? label.box),
  };
}

const DONE: Span = { from: 1, to: 1 };

/** The path of a lost flight ends where it is lost, half-way. */
function trajectoryOf({ path, run, cargo, flight }: Way, travel: Travel): Trajectory {
  if (flight === null) return { path, run, progress: DONE, launch: DONE, headStart: 0 };
  return {
    path: cargo?.path ?? path,
    run,
    progress: progressTimes(flight.lost ? 2 : 1, flight),
    launch: launchOf(flight, travel),
    headStart: cargo?.headStart ?? HEAD_START,
  };
}

function progressTimes(factor: number, flight: Flight): Span {
  return { from: factor * flight.progress, to: factor * endProgressOf(flight) };
}

/** A message that the frame sends sets out with the change of state; any other new one, in the first third of its way. */
function launchOf(flight: Flight, { before, frame, phase }: Travel): Span {
  const { message } = flight;
  if (before?.view.messages.some(({ id }) => id === message.id) ?? true) return DONE;
  if (message.id < 0 || message.sentMs !== frame.view.nowMs) return progressTimes(3, flight);
  const changePhase = frame.transition.phases.length - 1;
  return { from: phase > changePhase ? 1 : 0, to: phase >= changePhase ? 1 : 0 };
}

function cellOf({ records, to }: MessageView, box: Box, { coloursEpochs }: Travel) {
  const { value = null, leaderEpoch = null } = records[0] ?? {};
  return {
    box,
    ...cellText(value, { box }),
    epoch: coloursEpochs || leaderEpoch === null ? leaderEpoch : 0,
    corner: null,
    stacked: records.length > 1,
    committed: to === 'client',
  };
}

/** A record's type grows with it, and shrinks only once its padding is used up. */
export function cargoFontSize({ box, fontSize, text }: Cell, { width, height }: Size): number {
  const fitting = Math.min(
    height * 0.75,
    width / Math.max(0.6, widthOf({ text, mono: true, size: 1 })),
  );
  return Math.min(fitting, fontSize * Math.max(1, height / box.height));
}
