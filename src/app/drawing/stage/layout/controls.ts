/** The places that either view keeps free for the page's controls. The controls themselves lie over the picture. */
import type { ControlledThing } from '#core/control';
import type { Box, Size } from '../../../ui/layout/geometry';
import type { Tweened } from './tween';

/** What the page has controls for. */
export interface ControlNeeds {
  /** The side of a button, in px. */
  readonly size: number;
  /** MiniKafka's brokers have the names of calls instead of icons. */
  readonly brokers: 'icons' | 'calls';
  /** How many lines of controls each card has. */
  readonly producer: number;
  readonly controller: number;
  /** Whether the window is so high that a broker's controls can stay under its name, however the timeline grows. */
  readonly isHigh: boolean;
  readonly hasMinimum: boolean;
  /** Whether a click on a wire disconnects or restores its link. */
  readonly hasLinks: boolean;
}

export interface ControlPlace extends Tweened {
  readonly key: ControlledThing;
  readonly box: Box;
  /** False where there is no room. `box` is then the thing itself, whose controls appear on a tap. */
  readonly isFree: boolean;
}

/** In the stage's units. */
export const CONTROL = {
  /** The smallest side of a button. */
  least: 26,
  gap: 4,
  /** The widths of MiniKafka's longer and shorter call on a broker. */
  call: 150,
  shortCall: 96,
  /** The width of the words for the ISR's minimum. */
  minimum: 76,
  /** The height that a broker's name needs above its controls. */
  head: { min: 44, max: 56 },
  /** From this width on, the calls under MiniKafka's brokers fit on one line. */
  calls: 660,
};

/** The side of a button in the units of a stage. It grows with the type, and never shrinks with it. */
export function controlSize({ size }: ControlNeeds, scale: number): number {
  return Math.max(CONTROL.least, size / scale);
}

/** The room for a broker's controls: under its name, or else between that and its log. */
export interface RowControls extends Size {
  readonly isBelow?: true;
}

/** The width that a broker's controls take from its row. */
export function widthTakenBy(controls: RowControls | null): number {
  return controls === null || controls.isBelow ? 0 : controls.width + CONTROL.gap;
}

/** The sizes that a broker's controls can take, the best first. Three icons include the button of the menu. */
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

/** The height of some lines of controls on a card. */
export function linesHeight(needs: ControlNeeds | null, scale: number, lines: number): number {
  return needs === null ? 0 : lines * (controlSize(needs, scale) + CONTROL.gap);
}
