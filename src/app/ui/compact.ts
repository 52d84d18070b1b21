import { MediaQuery } from 'svelte/reactivity';

/** Whether the window is too narrow or too low for a run's whole side column, which then is a sheet. */
export const compact = new MediaQuery('(width < 1024px), (height < 560px)');

/** Whether such a window has the side column under the stage, where the sheet covers the timeline. RunFrame.svelte has the same query. */
export const upright = new MediaQuery('(width < 1024px) and (height >= 560px), (width < 560px)');
