<script lang="ts">
  import { getRunContext } from '../../run/context';
  import type { PanelProps } from '../../run/panel-props';
  import ConfigPanel from './ConfigPanel.svelte';

  const { run }: Pick<PanelProps, 'run'> = $props();
  const { session, commands, clearInputFailure } = getRunContext();
</script>

<!-- Edits do not carry over to another run. -->
{#key run.runId}
  <ConfigPanel
    modelId={run.modelId}
    config={run.config}
    scenarioId={run.scenarioId}
    title={run.title}
    problem={session.failure?.field?.startsWith('config') === true ? session.failure : null}
    onedit={clearInputFailure}
    oncreate={commands.create}
  />
{/key}
