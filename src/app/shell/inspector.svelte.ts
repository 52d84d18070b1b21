import { readSaved, removeSaved, writeSaved } from '../ui/local-storage';
import type { PanelId } from './panels';

const STORAGE_KEY = 'isrscope.inspector';

/** Whether the inspector is open, and its panel. It stays open across visits until the user closes it. */
export class Inspector {
  isOpen = $state(readSaved(STORAGE_KEY) !== null);
  panel = $state<PanelId>('why');
  /** Whether the panel takes the focus as soon as it is on screen. */
  wantsFocus = $state(false);

  /** Shows a panel and leaves the focus where it is. */
  readonly show = (panel: PanelId): void => {
    this.panel = panel;
    this.isOpen = true;
    writeSaved(STORAGE_KEY, 'open');
  };

  /** Shows a panel and moves the focus into it. */
  readonly enter = (panel: PanelId): void => {
    this.show(panel);
    this.wantsFocus = true;
  };

  readonly close = (): void => {
    this.isOpen = false;
    this.wantsFocus = false;
    removeSaved(STORAGE_KEY);
  };
}
