<script lang="ts">
  import { PARTS, partsOf, type Result } from '../../homework/grades';
  import t from '#texts/grade-page';
  import homework from '#texts/homework';

  /** A task's result. A drill shows its diagnosis apart from its repair. */
  const { result }: { result: Result } = $props();
  const { solved, work } = $derived(result);
  const parts = $derived(partsOf(result));
</script>

{#if parts !== null}
  <span class="inline">
    {#each PARTS as part (part)}
      <span class={parts[part] ? 'yes' : 'no'}>
        <span role="img" aria-label={parts[part] ? t().right : t().wrong}>
          {parts[part] ? '✓' : '✗'}
        </span>
        {t()[part]}
      </span>
    {/each}
  </span>
{:else if solved === 'no' && (work.attempts === 0 || work.kind === 'drill')}
  <span class="muted">{work.attempts === 0 ? homework().notBegun : t().noAnswer}</span>
{:else}
  <span class={solved}>{homework()[solved]}</span>
{/if}

<style>
  .inline {
    row-gap: 0;
  }
  .yes {
    color: var(--ok);
    white-space: nowrap;
  }
  .no {
    color: var(--bad);
    white-space: nowrap;
  }
</style>
