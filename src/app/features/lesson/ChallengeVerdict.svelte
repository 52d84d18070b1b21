<script lang="ts">
  import { untrack } from 'svelte';
  import { capitalized } from '../../../i18n/words';
  import type { RunInfo, Verdict } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { lessonEnding as t } from '../../ui/messages/lesson-ending';

  /** What an unsolved challenge says about the attempt so far. */
  const { session, player, commands } = getRunContext();
  let known = $state.raw<{ run: RunInfo; verdict: Verdict | null } | null>(null);

  const isRunning = $derived(player.playing || commands.isSettling);
  const attempt = $derived(session.run?.isOwn === true && !isRunning ? session.run : null);
  const verdict = $derived(known?.run === attempt ? known.verdict : null);

  function requestVerdict(): void {
    const run = attempt;
    if (run === null) return;
    void untrack(() =>
      session.attempt(async () => {
        known = { run, verdict: (await session.request({ type: 'verdict' })).verdict };
      }),
    );
  }
</script>

<span data-testid="verdict" {@attach requestVerdict}>
  {#if isRunning}
    <span aria-hidden="true">{t().settling}</span>
  {:else if attempt === null}
    {t().howToAct}
  {:else if session.index < attempt.endsFrom}
    {t().earlierMoment}
  {:else if verdict !== null}
    {@const { reached, parts, reason, remedy, needs } = verdict}
    {@const isUnderWay = reached > 0 && needs !== 'newAttempt'}
    {#if isUnderWay}{t().partsDone(reached, parts)}{/if}
    <b>{isUnderWay ? t().nextPartLead(reached + 1) : t().notYetLead}</b>{t().because(reason)}
    <b class="remedy">{capitalized(t()[`${needs}Remedy`](remedy))}</b>
  {/if}
</span>

<style>
  b {
    color: var(--warn);
  }
  .remedy {
    color: var(--ink);
    font-weight: 600;
  }
</style>
