<script lang="ts">
  const { errors, warnings }: { errors: readonly string[]; warnings: readonly string[] } = $props();
  /** A text that is not a configuration can have a problem on every line. */
  const SHOWN_MAX = 6;
</script>

{#if errors.length > 0}
  <div class="callout error stack" role="alert">
    {#each errors.slice(0, SHOWN_MAX) as error, index (index)}<p>{error}</p>{/each}
  </div>
{/if}
{#if warnings.length > 0}
  <div class="callout stack" data-testid="check-warnings">
    {#each warnings.slice(0, SHOWN_MAX) as warning, index (index)}<p>{warning}</p>{/each}
  </div>
{/if}
