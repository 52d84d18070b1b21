// The sizes and texts of a drawing, for code that places one or says what it shows.
export { captionText, withUnitsJoined, type CaptionText } from './caption/layout/caption-text';
export { boundaryX, cellBox, stageColumns } from './stage/layout/columns';
export { describeFrame } from './stage/layout/describe';
export {
  stageLayout,
  phoneStageHeight,
  READABLE_SCALE,
  stageScale,
  type StageSize,
} from './stage/layout/layout';
export { intersects } from './stage/layout/labels';
export { laneOf, type StageLayout } from './stage/layout/regions';
export type { PlainScene } from './stage/layout/plain';
export { cardBox } from './stage/layout/backdrop';
export { contentsOf, type Scene } from './stage/layout/scene';
export { clockText, runningClockText } from './timeline/clock';
export type { ControlTargets, StagePlaces } from './stage/layout/places';
export {
  CONTROL,
  controlSize,
  type ControlNeeds,
  type ControlPlace,
} from './stage/layout/controls';
