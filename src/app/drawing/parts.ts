// The shapes that a drawing is built from, for drawing something other than a run.
export { listCard, stripCard, type Card, type Row } from './stage/layout/cards';
export { plainRow } from './stage/layout/clients';
export { enclosurePath } from './stage/layout/enclosure';
export {
  labelSize,
  widthOf,
  type Text,
  type Label,
  type Line,
  type Tone,
} from './stage/layout/labels';
export { crownOn, headIn } from './stage/layout/head';
export { isrRoom, rulerRoom } from './stage/layout/isr-labels';
export { headBox, type LaneMark } from './stage/layout/lanes';
export { Room } from './stage/layout/room';
export type { Lane } from './stage/layout/regions';
export { movementsOn, type Movement } from './stage/layout/movement';
export { linePath, polygonPath } from './stage/layout/paths';
export { EMPTY_PICTURE, type Picture } from './stage/layout/picture';
export type { Wording } from './stage/layout/wording';
export type { Watermark } from './stage/layout/watermarks';
