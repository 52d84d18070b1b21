import { ActiveExercise } from '../features/lesson/active-exercise.svelte';
import { LessonProgress } from '../features/library/progress.svelte';
import { PresentationMode } from '../features/present/mode.svelte';
import { Onboarding } from '../features/tour/onboarding.svelte';
import { createRunContext } from '../run/context';
import type { Simulator } from '../run/simulator';
import { createUiContext } from '../ui/context';
import { Layout } from './layout.svelte';
import { Router } from './router.svelte';

export type AppState = ReturnType<typeof createAppState>;

/** Creates the state classes of the main window and connects them. Each component receives only those it uses. */
export function createAppState(simulator: Simulator, reducedMotion: () => boolean) {
  const ui = createUiContext();
  const layout = new Layout();
  const presentation = new PresentationMode();
  const onboarding = new Onboarding();
  const run = createRunContext({
    simulator,
    ui,
    reducedMotion,
    // In a presentation, the speaker asks the questions.
    asksQuestions: () => !presentation.active,
    onselect: () => {
      layout.panel = 'why';
    },
    onopen: () => {
      layout.sheetShown = false;
    },
  });
  return {
    ui,
    run,
    layout,
    presentation,
    onboarding,
    router: new Router(run, ui, onboarding),
    progress: new LessonProgress(),
    exercise: new ActiveExercise(),
  };
}
