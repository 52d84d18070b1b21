import { createContext } from 'svelte';
import type { Selection } from '#core/model';
import type { Anchor } from '../../../ui/layout/geometry';
import type { LinkMark } from '../layout/links';

/** What every mark of one stage shares. */
export interface StageContext {
  /** The id of the stage's element, which also keeps its patterns apart from another stage's. */
  readonly id: string;
  readonly selection: Selection;
  /** On a phone, the size that makes a target large enough for a finger, in the stage's units. Otherwise 0. */
  readonly leastTarget: number;
  /** Without it, marks are only pictures. */
  readonly select?: ((selection: Selection, anchor: Anchor) => void) | undefined;
  /** With it, a click on a wire disconnects or restores its link. */
  readonly toggleLink?:
    | ((link: Pick<LinkMark, 'from' | 'to' | 'isolated'>, anchor: Anchor) => void)
    | undefined;
}

export const [getStage, setStage] = createContext<StageContext>();
