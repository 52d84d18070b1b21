<script lang="ts">
  import { getRunContext } from '../../../../app/run/context';
  import { reproductionNotice as t } from './messages/reproduction-notice';
  import { reproducedRuns } from '../../../../app/run/reproduced-runs.svelte';

  /** Says how a run that was made from the user's logs relates to them. Shows nothing for any other run. */
  const { session } = getRunContext();
  const reproduced = $derived(reproducedRuns.get(session.run?.runId));
</script>

{#if reproduced !== undefined}
  <div data-testid="reproduction-notice">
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
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--space-3);
    padding: var(--space-1) var(--space-5);
    background: var(--isr);
    font-size: var(--text-s);
  }
  summary {
    padding: 2px 0;
    cursor: pointer;
  }
  ul {
    margin: 2px 0 var(--space-1);
    padding-left: 32px;
    overflow-wrap: anywhere;
  }
  a {
    flex: none;
    color: var(--accent);
  }
  @media (width < 700px) {
    div {
      flex-direction: column;
      gap: 2px;
      padding-inline: 14px;
    }
  }
</style>
