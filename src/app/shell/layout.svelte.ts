import type { PanelId } from './panels';

/** Which parts of the main layout are open. */
export class Layout {
  panel = $state<PanelId>('why');
  /** The scenario list as a column, on wide screens. */
  listShown = $state(true);
  /** The scenario list as a sheet over the stage, on narrower screens. */
  sheetShown = $state(false);
}
