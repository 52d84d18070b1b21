<script lang="ts">
  import { answerText, type ConsumerAnswer } from '../geometry/client/consumer';
  import BreakableName from './BreakableName.svelte';

  const { answer }: { answer: ConsumerAnswer } = $props();
</script>

{#if answer.kind === 'error'}<code><BreakableName text={answerText(answer)} /></code
  >{:else}{answerText(answer)}{/if}

<style>
  code {
    font: 600 11px var(--mono);
    color: var(--bad);
  }
</style>
