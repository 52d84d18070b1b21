// What the player and an embed load for a document with slides, replays, includes or blocks.
export { default as Blocks } from '#app/ui/Blocks.svelte';
export { default as CueCaption } from './CueCaption.svelte';
export { default as ExcursionLayer } from './ExcursionLayer.svelte';
