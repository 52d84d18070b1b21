import type { Snippet } from 'svelte';
import type { Internal } from '#core/internals';
import type { Selection } from '#core/model';
import type { Moment } from '../../run/moment';
import type { Box, Point } from '../../ui/layout/geometry';
import type { Card } from './layout/cards';
import type { ControlNeeds, ControlPlace } from './layout/controls';
import type { StagePlaces } from './layout/places';
import type { Scene } from './layout/scene';
import type { Wording } from './layout/wording';
import type { StageContext } from './marks/context';

export interface StageProps {
  readonly moment: Moment;
  /** Size in CSS pixels; the stage fills it. */
  readonly width: number;
  readonly height: number;
  /** The smallest type is 14 px times this. By default it follows from the size, and it shrinks if it must. */
  readonly scale?: number | undefined;
  /** One partition's rows move closer together before its type shrinks. */
  readonly keepsScale?: boolean;
  readonly phone?: boolean;
  /** The internals to draw; none at the Basic level, unless the scenario is about them. */
  readonly internals?: readonly Internal[];
  /** The user steps from frame to frame, so each frame points at its subject. */
  readonly isStepping?: boolean;
  /** Nothing is pointed at, as under a lesson's takeaway or a challenge's task. */
  readonly isOverview?: boolean;
  readonly wording?: Wording;
  /** More marks, drawn on the lanes and under the labels. */
  readonly marks?: Snippet<[Scene]>;
  /** More marks in the cluster view, drawn over its cards. */
  readonly clusterMarks?: Snippet<[readonly Card[]]>;
  /** More marks in either view, drawn over everything else. */
  readonly overlay?: Snippet<[StagePlaces]>;
  /** The page's controls: what the stage keeps room for, and the layer that puts them there. */
  readonly controls?: StageControls | undefined;
  readonly selection?: Selection;
  /** `anchor` is the point of the viewport that was clicked, or the mark's place for the keyboard. Without it, the stage is a picture. */
  readonly onselect?: ((selection: Selection, anchor?: Point) => void) | undefined;
  /** Moves the window of the logs to an offset, or back to their end; without it the mini-map is a picture. */
  readonly onwindow?: (offset?: number) => void;
  /** Opens a partition of the cluster view, or returns to that view with null; without it neither is a control. */
  readonly onpartition?: (name: string | null) => void;
}

export interface StageControls {
  readonly needs: ControlNeeds;
  /** HTML over the stage. It gets the places, and the pixels for each of their units. */
  readonly layer: Snippet<[places: readonly ControlPlace[], scale: number]>;
  /** Called for a click on a wire, if links have controls. */
  readonly onlink: NonNullable<StageContext['toggleLink']>;
}

/** Where a column of the cluster view lies, in shares of the stage's width. */
export type ColumnSpan = Pick<Box, 'x' | 'width'>;

/** How the cluster view and an open partition lead to each other. */
export interface PartitionSwitch {
  readonly onswitch:
    | ((name: string | null, by: 'pointer' | 'keyboard', column?: ColumnSpan) => void)
    | undefined;
  /** The partition that the keyboard has just opened or left. Its control in the other view takes the focus. */
  readonly focused: string | null;
  /** The column that the user opened last. */
  readonly opened: (ColumnSpan & { readonly name: string | null }) | null;
}
