// The components that explain the marks. They are not in index.ts, all of which loads before the first frame.
export { default as MarkList } from './stage/MarkList.svelte';
