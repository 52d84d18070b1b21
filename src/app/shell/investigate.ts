// What investigates the run on screen, or offers commands for it.
export { fieldName } from '../features/configuration/field-names';
export { default as DebriefPanel } from '../features/debrief/DebriefPanel.svelte';
export { default as ActionMenu } from '../features/sandbox/ActionMenu.svelte';
export { default as BranchNotice } from '../features/sandbox/BranchNotice.svelte';
export { default as SandboxControls } from '../features/sandbox/SandboxControls.svelte';
export { default as Tour } from '../features/tour/Tour.svelte';
export { default as UpcomingBar } from '../features/upcoming/UpcomingBar.svelte';
