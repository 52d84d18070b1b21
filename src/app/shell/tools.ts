// The contents of the `tools` chunk. A static import of one of these from the entry counts against the size budget.
export { default as ExerciseTask } from '../features/lesson/ExerciseTask.svelte';
export { default as LessonConclusion } from '../features/lesson/LessonConclusion.svelte';
export { default as Prediction } from '../features/lesson/Prediction.svelte';
export { default as ActionMenu } from '../features/sandbox/ActionMenu.svelte';
export { default as BranchNotice } from '../features/sandbox/BranchNotice.svelte';
export { default as ReproductionNotice } from '../features/incident/reproduce/ReproductionNotice.svelte';
export { default as SandboxBar } from '../features/sandbox/SandboxBar.svelte';
export { shareRun } from '../features/share/share';
export { default as Tour } from '../features/tour/Tour.svelte';
export { default as UpcomingBar } from '../features/upcoming/UpcomingBar.svelte';
export { default as DialogHost } from './DialogHost.svelte';
export { default as WhyTab } from '../features/why/WhyTab.svelte';
export { default as InspectorPanel } from './InspectorPanel.svelte';
