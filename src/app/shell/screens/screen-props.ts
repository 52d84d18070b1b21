import type { RunInfo } from '#worker/protocol/index';
import type { LessonProgress } from '../../features/learn/progress.svelte';
import type { LessonEnding } from '../../features/lesson/lesson-ending.svelte';
import type { ActiveExercise } from '../../run/active-exercise.svelte';
import type { Inspector } from '../inspector.svelte';

/** What a screen receives: its run, and the state that outlives a run. */
export interface ScreenProps<Run extends RunInfo = RunInfo> {
  readonly run: Run;
  readonly inspector: Inspector;
  readonly ending: LessonEnding;
  readonly exercise: ActiveExercise;
  readonly progress: LessonProgress;
}
