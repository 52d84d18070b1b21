<script lang="ts">
  import t from '#texts/check-questions';

  const { keys }: { keys: readonly string[] } = $props();
</script>

{#if keys.length > 0}
  <details data-testid="skipped-keys">
    <summary class="muted">{t().skippedKeys(keys.length)}</summary>
    <pre>{keys.join(', ')}</pre>
  </details>
{/if}
