// The contents of the export's chunk.
export { default as ExportDialog } from './ExportDialog.svelte';
export { default as WhenSendable } from '../share/WhenSendable.svelte';
export { comparisonToExport, runToExport, talkToExport } from './exportable';
