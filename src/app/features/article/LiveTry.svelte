<script lang="ts">
  import { untrack } from 'svelte';
  import { setRunContext, type RunContext } from '../../run/context';
  import TryPanel from '../try-it/TryPanel.svelte';
  import TryLayout from './TryLayout.svelte';

  /** An article's Try it, once the simulator runs. */
  const { context }: { context: RunContext } = $props();
  const { session } = setRunContext(untrack(() => context));
  const { run, moment } = $derived(session);
</script>

{#if run?.tryIt && moment !== null}
  <TryLayout {run} {moment} headline={run.tryIt.result.headline}>
    <TryPanel tryIt={run.tryIt} isCompact />
  </TryLayout>
{/if}
