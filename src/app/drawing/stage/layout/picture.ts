import type { Box } from '../../../ui/layout/geometry';
import type { Card } from './cards';
import type { ComparisonMark, GateMark } from './checks';
import type { Condition } from './conditions';
import type { ControlPlace } from './controls';
import type { Crown } from './crown';
import type { FetchMark } from './fetches';
import type { Label, Text, Tone } from './labels';
import type { LaneMark } from './lanes';
import type { LinkMark, Wire } from './links';
import type { MiniMap } from './mini-map';
import type { RequestMark } from './requests';
import type { Tweened } from './tween';
import type { FollowerProgress, Watermark } from './watermarks';

export interface Outline extends Tweened {
  readonly key: string;
  readonly box: Box;
  /** The colour of a halo, which matches the warning or error that it surrounds. Other outlines have none. */
  readonly tone?: Tone;
}

/** Everything that the stage draws at one moment, as plain data. */
export interface Picture {
  /** The SVG path around the ISR. */
  readonly enclosure: string;
  readonly ruler: readonly Text[];
  readonly miniMap: MiniMap | null;
  readonly zoneBands: readonly Box[];
  readonly lanes: readonly LaneMark[];
  readonly conditions: readonly Condition[];
  readonly cards: readonly Card[];
  readonly crown: Crown | null;
  readonly watermarks: readonly Watermark[];
  readonly progress: readonly FollowerProgress[];
  /** The outlines around the brokers whose ISR membership is about to change. */
  readonly pending: readonly Outline[];
  readonly wires: readonly Wire[];
  readonly links: readonly LinkMark[];
  readonly fetches: readonly FetchMark[];
  readonly requests: readonly RequestMark[];
  readonly gates: readonly GateMark[];
  readonly comparisons: readonly ComparisonMark[];
  readonly labels: readonly Label[];
  /** The halo around the subject. There are two only while one fades out and the next fades in. */
  readonly halos: readonly Outline[];
  readonly controls: readonly ControlPlace[];
}

export const EMPTY_PICTURE: Picture = {
  enclosure: '',
  ruler: [],
  miniMap: null,
  zoneBands: [],
  lanes: [],
  conditions: [],
  cards: [],
  crown: null,
  watermarks: [],
  progress: [],
  pending: [],
  wires: [],
  links: [],
  fetches: [],
  requests: [],
  gates: [],
  comparisons: [],
  labels: [],
  halos: [],
  controls: [],
};
