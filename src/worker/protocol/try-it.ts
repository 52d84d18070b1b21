import type { FrameIndex } from '#core/ids';
import type { Region, Unit } from '#lessons/try-it/try-it';

/** A lesson's Try it in the chosen language, at the position whose run is open. */
export interface TryItInfo {
  /** Changes when an author changes what the chart shows. */
  readonly key: string;
  readonly question: string;
  readonly slider: {
    readonly label: string;
    readonly unit: Unit;
    readonly values: readonly number[];
  };
  readonly switch: {
    readonly label: string;
    readonly options: readonly { readonly value: string; readonly name: string }[];
  } | null;
  readonly outcome: { readonly label: string; readonly unit: Unit };
  readonly regions: readonly Pick<Region, 'name' | 'tone'>[];
  readonly value: number;
  /** Null without a switch. */
  readonly option: string | null;
  readonly result: ChartPoint & { readonly text: string; readonly headline: string };
  /** The frame that decides the outcome. */
  readonly frame: FrameIndex;
  /** The label of the lesson's last step. */
  readonly lastStep: string;
  /** Whether the lesson goes on with a takeaway. */
  readonly hasConclusion: boolean;
}

interface ChartPoint {
  readonly outcome: number;
  /** The outcome is only a lower bound. */
  readonly isUnfinished?: boolean;
  /** An index of the regions; -1 for none. */
  readonly region: number;
}

export interface TryChart {
  /** One for each option of the switch, with a point for each value; null where that has not been run yet. */
  readonly series: readonly {
    readonly option: string | null;
    readonly points: readonly (ChartPoint | null)[];
  }[];
  readonly isComplete: boolean;
}
