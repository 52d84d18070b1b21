/** The places that the stage and the cluster view keep free for the page's controls, which are HTML buttons over the picture. */
import type { ControlledThing } from '#core/control';
import type { Box, Size } from '../../../ui/layout/geometry';
import type { Tweened } from './tween';

/** Describes the page's controls, so that the layout can keep space free for them. */
export interface ControlNeeds {
  /** The side of a button, in px. */
  readonly size: number;
  /** The kind of buttons that a broker has: icons for Kafka, and buttons with the names of calls for MiniKafka. */
  readonly brokers: 'icons' | 'calls';
  /** How many lines of controls each card has. */
  readonly producer: number;
  readonly controller: number;
  /** Whether the browser window is tall enough to keep a broker's controls under its name, even when the timeline grows. */
  readonly isHigh: boolean;
  readonly hasMinimum: boolean;
  /** Whether a click on a wire disconnects or restores its link. */
  readonly hasLinks: boolean;
}

export interface ControlPlace extends Tweened {
  readonly key: ControlledThing;
  readonly box: Box;
  /** False if no space could be kept free. `box` is then the controlled thing itself, and its controls appear on a tap. */
  readonly isFree: boolean;
}

/** The sizes of the controls, in the stage's units. */
export const CONTROL = {
  /** The smallest side of a button. */
  least: 26,
  gap: 4,
  /** The widths of the longer and the shorter button for MiniKafka's calls on a broker. */
  call: 150,
  shortCall: 96,
  /** The width of the label between the buttons for min.insync.replicas. */
  minimum: 76,
  /** The height that a broker's name needs above its controls. */
  head: { min: 44, max: 56 },
  /** The least width in which the buttons for MiniKafka's calls fit on one line under the rows. */
  calls: 660,
};

/** The side of a button in the stage's units: the page's size in px, but never less than `CONTROL.least`. */
export function controlSize({ size }: ControlNeeds, scale: number): number {
  return Math.max(CONTROL.least, size / scale);
}

/** The size of a broker's controls. They are under its name with `isBelow`, and otherwise between its name and its log. */
export interface RowControls extends Size {
  readonly isBelow?: true;
}

export function widthTakenBy(controls: RowControls | null): number {
  return controls === null || controls.isBelow ? 0 : controls.width + CONTROL.gap;
}

/** The possible sizes of a broker's controls, the preferred one first. The size for three icons includes the menu's button. */
export function rowControlSizes(needs: ControlNeeds, scale: number): readonly RowControls[] {
  const side = controlSize(needs, scale);
  const span = (count: number): number => count * (side + CONTROL.gap) - CONTROL.gap;
  if (needs.brokers === 'calls')
    return [
      { width: CONTROL.call, height: span(2) },
      { width: CONTROL.call + CONTROL.gap + CONTROL.shortCall, height: side },
    ];
  return [
    ...(needs.isHigh ? [{ width: span(3), height: side, isBelow: true } as const] : []),
    { width: span(3), height: side },
    { width: span(2), height: side },
    { width: side, height: span(3) },
    { width: side, height: span(2) },
  ];
}

/** The height of `lines` lines of controls, in the stage's units; 0 if the page has no controls. */
export function linesHeight(needs: ControlNeeds | null, scale: number, lines: number): number {
  return needs === null ? 0 : lines * (controlSize(needs, scale) + CONTROL.gap);
}
