<script lang="ts">
  import { checkQuestions as t } from './messages/check-questions';

  const { keys }: { keys: readonly string[] } = $props();
</script>

{#if keys.length > 0}
  <details data-testid="skipped-keys">
    <summary>{t().skippedKeys(keys.length)}</summary>
    <p>{keys.join(', ')}</p>
  </details>
{/if}

<style>
  summary {
    width: fit-content;
    align-content: center;
    color: var(--accent);
    font-size: var(--text-s);
    font-weight: 500;
    cursor: pointer;
  }
  p {
    margin: var(--space-1) 0;
    font: var(--text-xs)/1.5 var(--mono);
    overflow-wrap: anywhere;
  }
</style>
