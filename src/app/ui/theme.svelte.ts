import { readSaved, writeSaved } from './local-storage';

const THEMES = ['system', 'light', 'dark'] as const;
const KEY = 'isrscope.theme';

export type Theme = (typeof THEMES)[number];

/** The colour theme. Only {@link next} saves it, so an embed can set `current` without storing anything. */
export class ThemeSetting {
  current = $state<Theme>(THEMES.find((theme) => theme === readSaved(KEY)) ?? 'system');

  readonly next = (): void => {
    this.current = THEMES[(THEMES.indexOf(this.current) + 1) % THEMES.length] ?? 'system';
    writeSaved(KEY, this.current);
  };
}
