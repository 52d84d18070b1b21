// A page for two-runs.spec.ts: one run for each `run` parameter of the URL, all on one worker.
import { mount } from 'svelte';
import { startSimulator } from '../../src/app/run/worker-client';
import { createRunContext } from '../../src/app/run/context';
import '../../src/app/shell/app.css';
import { createUiContext } from '../../src/app/ui/context';
import RunView from './RunView.svelte';

const simulator = startSimulator();
const ui = createUiContext();

for (const scenarioId of new URLSearchParams(location.search).getAll('run')) {
  const context = createRunContext({
    simulator,
    ui,
    reducedMotion: () => true,
    asksQuestions: () => false,
  });
  context.runs.openScenario(scenarioId);
  mount(RunView, { target: document.body, props: { context } });
}
