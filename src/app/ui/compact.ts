import { MediaQuery } from 'svelte/reactivity';

/** Whether the window is too narrow or too low for a run's whole side column, which then is a sheet. */
export const compact = new MediaQuery('(width < 1024px), (height < 560px)');
