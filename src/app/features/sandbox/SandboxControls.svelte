<script lang="ts">
  import type { RunInfo } from '#worker/protocol/index';
  import { isLiveSandbox } from './new-sandbox';
  import LiveBar from './live/LiveBar.svelte';
  import SandboxBar from './SandboxBar.svelte';

  /** The controls of a user's own run. */
  const { run }: { run: RunInfo } = $props();
</script>

{#if isLiveSandbox(run)}<LiveBar {run} />{:else}<SandboxBar {run} />{/if}
