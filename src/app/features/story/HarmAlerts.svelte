<script lang="ts">
  import t from '#texts/caption';
  import { getRunContext } from '../../run/context';
  import { hasAskedLoss } from '../../run/unanswered';

  /** Says that records have been lost, and at the Internals level that an invariant was violated. Each alert leads to its reason. */
  const { showsLosses, onwhy }: { showsLosses: boolean; onwhy: () => void } = $props();
  const { session, narrative, detail, debriefing, prompts, predictions } = getRunContext();

  const isLossAsked = $derived(
    session.moment !== null && hasAskedLoss(session.moment.frame, session.run?.questions ?? []),
  );
  const isQuiet = $derived(prompts.current !== null || debriefing.shown !== null);
  const loss = $derived(showsLosses && !isQuiet && !isLossAsked ? narrative.lossNotice : null);
  const violated = $derived(
    detail.level === 'internals' && !isQuiet && predictions.nextUnansweredAt === null
      ? narrative.violatedSoFar.length
      : 0,
  );
  const isOnlyGap = $derived(
    loss === null &&
      session.moment?.frame.violations.every(
        ({ frame, isHarmlessGap }) => isHarmlessGap || frame > narrative.index,
      ) === true,
  );
</script>

<div class="stack" role="status">
  {#if loss !== null}
    <button
      type="button"
      class="tone-bad"
      data-testid="caption-alert"
      onclick={() => void debriefing.openNewest('lost')}
    >
      {loss} <u>{t().showCauses}</u>
    </button>
  {/if}
  {#if violated > 0}
    <button
      type="button"
      class={isOnlyGap ? 'tone-warn' : 'tone-bad'}
      data-testid="invariant-alert"
      onclick={onwhy}
    >
      {isOnlyGap ? t().knownGap : t().invariantsViolated(violated)}
    </button>
  {/if}
</div>

<style>
  button {
    min-height: 30px;
    border-color: transparent;
    background: var(--tone-bg);
    color: var(--tone);
    font-weight: 600;
    text-align: left;
  }
  u {
    font-weight: 400;
    white-space: nowrap;
  }
</style>
