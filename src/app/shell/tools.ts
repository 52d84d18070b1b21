// The contents of the `tools` chunk. A static import of one of these from the entry counts against the size budget.
export { default as ScenarioList } from '../features/library/ScenarioList.svelte';
export { default as ActionMenu } from '../features/sandbox/ActionMenu.svelte';
export { default as BranchNotice } from '../features/sandbox/BranchNotice.svelte';
export { default as SandboxBar } from '../features/sandbox/SandboxBar.svelte';
export { default as FirstVisit } from '../features/tour/FirstVisit.svelte';
export { default as Tour } from '../features/tour/Tour.svelte';
export { default as UpcomingBar } from '../features/upcoming/UpcomingBar.svelte';
export { default as DialogHost } from './DialogHost.svelte';
export { panelsFor } from './panels';
export { default as SidePanel } from './SidePanel.svelte';
