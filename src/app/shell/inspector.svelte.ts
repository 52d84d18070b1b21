export const INSPECTOR_TABS = ['story', 'why', 'logs', 'metrics'] as const;

export type InspectorTab = (typeof INSPECTOR_TABS)[number];

/** The tab that the side column shows. */
export class Inspector {
  tab = $state<InspectorTab>('story');
  /** Whether the tabs are shown where they have to share their place: in a compact window, and beside the editor. */
  isOpen = $state(false);
  /** Whether the tab's panel takes the focus as soon as it is on screen. */
  wantsFocus = $state(false);

  /** Shows a tab and leaves the focus where it is. */
  readonly show = (tab: InspectorTab): void => {
    this.tab = tab;
    this.isOpen = true;
  };

  /** Shows a tab and moves the focus into its panel. */
  readonly enter = (tab: InspectorTab): void => {
    this.show(tab);
    this.wantsFocus = true;
  };

  /** Returns to the story's current entry. */
  readonly close = (): void => {
    this.tab = 'story';
    this.isOpen = false;
    this.wantsFocus = false;
  };
}
