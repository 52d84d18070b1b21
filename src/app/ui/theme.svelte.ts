import { savedTheme, saveTheme, THEMES, type Theme } from './saved-theme';

export type { Theme };

/** The colour theme. Only {@link next} saves it, so an embed can set `current` without storing anything. */
export class ThemeSetting {
  current = $state<Theme>(savedTheme());

  readonly next = (): void => {
    this.current = THEMES[(THEMES.indexOf(this.current) + 1) % THEMES.length] ?? 'system';
    saveTheme(this.current);
  };
}
