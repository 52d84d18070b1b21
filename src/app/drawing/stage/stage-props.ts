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
  /** The size that the stage fills, in CSS pixels. */
  readonly width: number;
  readonly height: number;
  /**
   * The stage's zoom: the smallest font is 14 px times this. By default it is derived from the size. It is reduced if the picture
   * does not fit.
   */
  readonly scale?: number | undefined;
  /** Whether a small stage drops its cards and tightens its rows instead of shrinking its text. */
  readonly keepsScale?: boolean;
  readonly phone?: boolean;
  /** The internals to draw; none at the Basic level, unless the scenario is about them. */
  readonly internals?: readonly Internal[];
  /** Whether the user is stepping from frame to frame, so that every frame emphasises its subject. */
  readonly isStepping?: boolean;
  /** Whether no subject is emphasised, as under a lesson's takeaway or a challenge's task. */
  readonly isOverview?: boolean;
  readonly wording?: Wording;
  /** Extra marks, drawn over the brokers' rows and under the labels. */
  readonly marks?: Snippet<[Scene]>;
  /** Extra marks in the cluster view, drawn over its cards. */
  readonly clusterMarks?: Snippet<[readonly Card[]]>;
  /** Extra marks for one partition or the cluster view, drawn over everything else. */
  readonly overlay?: Snippet<[StagePlaces]>;
  /** The page's controls: the space that the stage keeps free for them, and the HTML layer that draws them. */
  readonly controls?: StageControls | undefined;
  readonly selection?: Selection;
  /**
   * Called when the user selects a mark. `anchor` is the clicked point of the viewport, or the mark's position for a key press.
   * Without this handler, nothing can be selected.
   */
  readonly onselect?: ((selection: Selection, anchor?: Point) => void) | undefined;
  /** Scrolls the logs to an offset, or to their end without one. Without this handler, the mini-map is not interactive. */
  readonly onwindow?: (offset?: number) => void;
  /** Opens a partition from the cluster view, or returns to that view with null. Without this handler, the user can do neither. */
  readonly onpartition?: (name: string | null) => void;
}

export interface StageControls {
  readonly needs: ControlNeeds;
  /** The HTML that is drawn over the stage. It receives the controls' places, and the number of pixels in one of the stage's units. */
  readonly layer: Snippet<[places: readonly ControlPlace[], scale: number]>;
  /** Called for a click on a wire, if links have controls. */
  readonly onlink: NonNullable<StageContext['toggleLink']>;
}

/** Where a column of the cluster view lies, in shares of the stage's width. */
export type ColumnSpan = Pick<Box, 'x' | 'width'>;

/** The props for switching between the cluster view and one open partition. */
export interface PartitionSwitch {
  readonly onswitch:
    | ((name: string | null, by: 'pointer' | 'keyboard', column?: ColumnSpan) => void)
    | undefined;
  /** The partition that the keyboard has just opened or left. Its control in the other view takes the focus. */
  readonly focused: string | null;
  /** The cluster view's column that the user opened last. The opening animation starts there. */
  readonly opened: (ColumnSpan & { readonly name: string | null }) | null;
}
