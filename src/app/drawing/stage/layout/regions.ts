/** The types for the places that `layout.ts` reserves on the stage. Lengths are in the stage's own units. */
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { Box } from '../../../ui/layout/geometry';
import type { ControlNeeds, RowControls } from './controls';

/** The places around the brokers' rows. */
export interface Surroundings {
  /** The box around all brokers' rows. */
  readonly cluster: Box;
  /** The y of the middle of the offset numbers. */
  readonly rulerY: number;
  readonly producer: Box;
  readonly consumer: Box;
  /** The largest box that the controller's card may fill; null if there is no such card. */
  readonly controller: Box | null;
  /** The place for the values that the controller compares, and for a broker's comparison that does not fit its row. */
  readonly comparison: Box | null;
  /** The place under the rows for the buttons of MiniKafka's calls. */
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
  /** The size of each broker's controls; null if they do not fit in the rows. */
  readonly rowControls: RowControls | null;
  readonly log: Pick<Box, 'x' | 'width'>;
  /**
   * The x at which the fetches' column ends. The notes' column, if there is one, reaches from here to the leader epoch at `epochX`.
   */
  readonly fetchesEnd: number;
  readonly epochX: number;
  readonly cellSize: number;
  readonly rows: RowMeasures;
  /** The brokers' rows. They start as if no broker led, and `withRows` fits them to a keyframe. */
  readonly lanes: readonly Lane[];
}

/** One broker's row. */
export interface Lane {
  readonly brokerId: BrokerId;
  readonly index: number;
  readonly box: Box;
  /** The y of the top of the row's records, and of their middle. */
  readonly cellY: number;
  readonly middleY: number;
  /** The band under a leader's log for its followers' progress bars and fetches; null in other rows. */
  readonly progress: Box | null;
  /** The bands under the log for just truncated records (`dropped`) and for a consumer's fetch (`reader`); null if not reserved. */
  readonly dropped: Box | null;
  readonly reader: Box | null;
  /** The band for the error with which the broker rejects a client's request; null if not reserved. */
  readonly verdict: Box | null;
  /** The box for the row's note and its internals. */
  readonly notes: Box;
}

/** The heights of a row's parts and of the gaps between rows. `notesBelow` is 0 if the notes are beside the log. */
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
