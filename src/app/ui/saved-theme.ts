import { readSaved, writeSaved } from './local-storage';

export const THEMES = ['system', 'light', 'dark'] as const;
const KEY = 'isrscope.theme';

export type Theme = (typeof THEMES)[number];

export function savedTheme(): Theme {
  return THEMES.find((theme) => theme === readSaved(KEY)) ?? 'system';
}

export function saveTheme(theme: Theme): void {
  writeSaved(KEY, theme);
}
