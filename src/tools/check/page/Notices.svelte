<script lang="ts">
  const { errors, warnings }: { errors: readonly string[]; warnings: readonly string[] } = $props();
  /** A text that is not a configuration can have a problem on every line. */
  const SHOWN_MAX = 6;
</script>

{#if errors.length > 0}
  <div class="errors" role="alert">
    {#each errors.slice(0, SHOWN_MAX) as error, index (index)}<p>{error}</p>{/each}
  </div>
{/if}
{#if warnings.length > 0}
  <div class="warnings" data-testid="check-warnings">
    {#each warnings.slice(0, SHOWN_MAX) as warning, index (index)}<p>{warning}</p>{/each}
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: var(--space-1);
    padding: var(--space-2) 14px;
    border-left: 3px solid;
    border-radius: var(--radius-m);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  .errors {
    background: var(--bad-bg);
    color: var(--bad);
  }
  .warnings {
    background: var(--warn-bg);
    color: var(--warn);
  }
  p {
    margin: 0;
  }
</style>
