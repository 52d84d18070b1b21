// The contents of the video export's chunk.
export { default as ExportDialog } from './ExportDialog.svelte';
export { comparisonSubject, runSubject } from '../subject';
