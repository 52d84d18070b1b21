<script lang="ts">
  import type { PanelProps } from '../../run/panel-props';
  import ConfigPanel from './ConfigPanel.svelte';

  const { run }: Pick<PanelProps, 'run'> = $props();
</script>

<!-- Edits do not carry over to another run. -->
{#key run.runId}<ConfigPanel {run} />{/key}
