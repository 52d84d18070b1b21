import { createContext } from 'svelte';
import type { Selection } from '#core/model';
import type { Point } from '../../../ui/layout/geometry';

/** What every mark of one stage shares. */
export interface StageContext {
  /** The id of the stage's element, which also keeps its patterns apart from another stage's. */
  readonly id: string;
  readonly selection: Selection;
  /** Whether the stage is laid out for a phone, where a target must be large enough for a finger. */
  readonly touch: boolean;
  /** `anchor` is a point of the viewport. Without it, marks are only pictures. */
  readonly select?: ((selection: Selection, anchor: Point) => void) | undefined;
}

export const [getStage, setStage] = createContext<StageContext>();
