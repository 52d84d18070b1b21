import { createContext } from 'svelte';
import { Dialogs } from './dialogs.svelte';
import { ThemeSetting } from './theme.svelte';
import { Toast } from './toast.svelte';

/** The interface state that exists once per window, however many runs are on screen. */
export interface UiContext {
  readonly toast: Toast;
  readonly dialogs: Dialogs;
  readonly theme: ThemeSetting;
}

export const [getUiContext, setUiContext] = createContext<UiContext>();

export function createUiContext(): UiContext {
  return { toast: new Toast(), dialogs: new Dialogs(), theme: new ThemeSetting() };
}
