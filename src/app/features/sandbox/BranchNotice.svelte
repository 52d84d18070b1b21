<script lang="ts">
  import { getRunContext } from '../../run/context';
  import t from '#texts/run-labels';

  /** Says that the open run is a branch, and leads back to where it began. Shows nothing for any other run. */
  const { session, runs } = getRunContext();
  const origin = $derived(session.run?.origin ?? null);
</script>

<div role="status">
  {#if origin !== null}
    {const { runId, frame, isLesson } = $derived(origin)}
    <p data-testid="branch-notice">
      {isLesson ? t().branchOfLesson : t().branchOfRun}
      <button
        type="button"
        onclick={() => {
          runs.openRun(runId, frame);
        }}
      >
        {isLesson ? t().backToLesson : t().backToRun}
      </button>
    </p>
  {/if}
</div>

<style>
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 2px var(--space-3);
    padding: var(--space-1) var(--space-3);
    background: var(--accent-bg);
  }
  button {
    flex: none;
  }
  /* Here it shares the caption's fixed height. */
  @media (width >= 1024px) {
    div:not(:has(p)) {
      position: absolute;
    }
    p {
      width: fit-content;
      padding: 0 0 0 var(--space-2);
      border-radius: var(--radius-m);
    }
    button {
      min-height: 24px;
      padding-block: 0;
    }
  }
</style>
