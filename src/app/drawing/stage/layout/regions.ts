/** The places of a stage, as layout.ts gives them. Lengths are in the stage's own units. */
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { Box } from '../../../ui/layout/geometry';
import type { ControlNeeds, RowControls } from './controls';

/** The places around the rows. */
export interface Surroundings {
  /** The box around all rows. */
  readonly cluster: Box;
  /** The middle of the row of offsets. */
  readonly rulerY: number;
  readonly producer: Box;
  readonly consumer: Box;
  /** The most room that the controller's card may take, in the wide layout with the tiles; null if there is neither. */
  readonly controller: Box | null;
  /** For the controller's comparison, and for one that does not fit its broker's row. */
  readonly comparison: Box | null;
  /** The stacked layout's room for pinned metrics. */
  readonly tiles: Box | null;
  /** Under the rows, the room for the buttons of MiniKafka's calls. */
  readonly calls: Box | null;
}

export interface StageLayout extends Surroundings {
  /** Pixels per unit. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly stacked: boolean;
  /** False on a stage so small that only the rows are drawn. Wires still lead to the cards' places. */
  readonly hasCards: boolean;
  readonly hasThirdCard: boolean;
  readonly hasConditions: boolean;
  readonly internals: readonly Internal[];
  readonly longestLog: number | null;
  readonly partitionBar: Box | null;
  /** The height that the page's Legend and Internals buttons take in the bottom right corner. */
  readonly cornerHeight: number;
  readonly isrPadding: number;
  readonly head: HeadSize;
  readonly controls: ControlNeeds | null;
  /** Null if a broker's controls have no room. */
  readonly rowControls: RowControls | null;
  readonly log: Pick<Box, 'x' | 'width'>;
  /** Where the place for the fetches' wires ends, and where that for the leader epoch begins. The notes lie between them, or below. */
  readonly fetchesEnd: number;
  readonly epochX: number;
  readonly cellSize: number;
  readonly rows: RowMeasures;
  /** The rows while no broker leads. rows.ts places those of a state. */
  readonly lanes: readonly Lane[];
}

/** One broker's row. */
export interface Lane {
  readonly brokerId: BrokerId;
  readonly index: number;
  readonly box: Box;
  /** The top and the middle of its records. */
  readonly cellY: number;
  readonly middleY: number;
  /** Under a leader's log, the room for its followers' progress and their fetches. */
  readonly progress: Box | null;
  /** The room for the records that it has just truncated, and that for a consumer's fetch. */
  readonly dropped: Box | null;
  readonly reader: Box | null;
  /** Beside its gate, the room for the error with which it rejects a client's request. */
  readonly verdict: Box | null;
  /** The room for its note and its internals. */
  readonly notes: Box;
}

/** The heights of a row's parts. `notesBelow` is 0 where the notes have a column. */
export type RowMeasures = Readonly<
  Record<
    'logHeight' | 'notesBelow' | 'progress' | 'reader' | 'gap' | 'labelledGap' | 'apart',
    number
  >
>;

export type HeadSize = Readonly<Record<'radius' | 'padding' | 'nameSize' | 'lineHeight', number>>;

export function laneOf({ lanes }: Pick<StageLayout, 'lanes'>, brokerId: unknown): Lane | undefined {
  return lanes.find((lane) => lane.brokerId === brokerId);
}
