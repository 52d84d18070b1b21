import { createContext } from 'svelte';
import type { Selection } from '#core/model';
import type { Anchor } from '../../../ui/layout/geometry';
import type { LinkMark } from '../layout/links';

/** What every mark of one stage shares. */
export interface StageContext {
  /** The id of the stage's SVG element. It also prefixes the ids of the hatch patterns, so that two stages do not clash. */
  readonly id: string;
  readonly selection: Selection;
  /** On a phone, the size that makes a target large enough for a finger, in the stage's units. Otherwise 0. */
  readonly leastTarget: number;
  /** Selects a mark. Without this function, no mark is interactive. */
  readonly select?: ((selection: Selection, anchor: Anchor) => void) | undefined;
  /** Disconnects or restores a link when its wire is clicked; absent if links have no controls. */
  readonly toggleLink?:
    | ((link: Pick<LinkMark, 'from' | 'to' | 'isolated'>, anchor: Anchor) => void)
    | undefined;
}

export const [getStage, setStage] = createContext<StageContext>();
