<script lang="ts">
  import { responseText, type ConsumerResponse } from './layout/consumer';
  import BreakableName from '../../ui/BreakableName.svelte';

  const { answer }: { answer: ConsumerResponse } = $props();
</script>

{#if answer.kind === 'error'}<code>
    <BreakableName text={responseText(answer)} />
  </code>{:else}{responseText(answer)}{/if}

<style>
  code {
    font: 600 var(--text-xs) var(--mono);
    color: var(--bad);
  }
</style>
