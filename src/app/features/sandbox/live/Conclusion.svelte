<script lang="ts">
  import { untrack } from 'svelte';
  import { getRunContext } from '../../../run/context';
  import { conclusionOf } from './conclusion';

  /** Says once what the newest experiment cost. A toast does not resize the stage while the cluster plays. */
  const { runId }: { runId: string } = $props();
  const { session, commands, notify } = getRunContext();
  const text = $derived.by(() => {
    const { experiment } = commands;
    const frame = session.moment?.frame;
    return experiment?.runId === runId && frame !== undefined
      ? conclusionOf(experiment, frame)
      : null;
  });

  function announce(): void {
    untrack(() => {
      if (text !== null) notify(text);
      commands.experiment = null;
    });
  }
</script>

{#if text !== null}<span hidden {@attach announce}></span>{/if}
