// What investigates the run on screen, or offers commands for it.
export { fieldName } from '../features/configuration/field-names';
export { default as DebriefPanel } from '../features/debrief/DebriefPanel.svelte';
export { default as ActionMenu } from '../features/sandbox/ActionMenu.svelte';
export { default as Branches } from '../features/sandbox/Branches.svelte';
export { default as BranchNotice } from '../features/sandbox/BranchNotice.svelte';
export { default as Calls } from '../features/sandbox/controls/Calls.svelte';
export { default as ControlLayer } from '../features/sandbox/controls/ControlLayer.svelte';
export { default as Goal } from '../features/sandbox/goals/Goal.svelte';
export { default as FullNotice } from '../features/sandbox/live/FullNotice.svelte';
export { default as NewRunButton } from '../features/sandbox/live/NewRunButton.svelte';
export { default as SettingsButton } from '../features/sandbox/live/SettingsButton.svelte';
export { default as Scoreboard } from '../features/sandbox/live/Scoreboard.svelte';
export { default as Tour } from '../features/tour/Tour.svelte';
