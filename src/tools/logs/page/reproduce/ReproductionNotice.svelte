<script lang="ts">
  import { getRunContext } from '#app/run/context';
  import t from '#texts/reproduction-notice';
  import { reproducedRuns } from '#app/run/reproduced-runs.svelte.ts';

  /** Says how a run that was made from the user's logs relates to them. Shows nothing for any other run. */
  const { session } = getRunContext();
  const reproduced = $derived(reproducedRuns.get(session.run?.runId));
</script>

{#if reproduced !== undefined}
  <div class="inline" data-testid="reproduction-notice">
    <details open={reproduced.departs}>
      <summary><b>{reproduced.label()}</b> {reproduced.explanation()}</summary>
      <ul>
        {#each reproduced.caveats() as caveat (caveat)}<li>{caveat}</li>{/each}
      </ul>
    </details>
    <a href={reproduced.origin}>{t().backLink}</a>
  </div>
{/if}

<style>
  div {
    align-items: baseline;
    padding: 2px var(--space-4);
    background: var(--accent-bg);
    overflow-wrap: anywhere;
  }
  details {
    flex: 1 1 400px;
  }
</style>
