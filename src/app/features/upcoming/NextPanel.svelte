<script lang="ts">
  import { panels as t } from '../../ui/messages/panels';
  import { milliseconds } from '../../../i18n/words';
  import type { ClusterView, LogWindow } from '../../../core/view';
  import { upcoming, type Upcoming } from './layout/next';
  import { durationText } from '../timeline/layout/folds';

  /** What is due as things stand: messages, timers and sessions, with their times. */
  const {
    view,
    modelTitle,
    predicting,
    routineShown,
    onuntil,
    onroutine,
  }: {
    view: ClusterView<LogWindow>;
    modelTitle: string;
    /** Whether a prediction is open, which what comes next would give away. */
    predicting: boolean;
    /** Whether heartbeats, empty fetches and checks are frames of this run. */
    routineShown: boolean;
    /** Lets the clock run to this virtual time. */
    onuntil: (atMs: number) => void;
    /** Gives the same commands again with or without frames for routine. */
    onroutine: (shown: boolean) => void;
  } = $props();

  const all = $derived(upcoming(view));
  const told = $derived(all.filter(({ isQuiet }) => !isQuiet));
  const quiet = $derived(all.filter(({ isQuiet }) => isQuiet));
  const hasNetwork = $derived(view.capabilities.network);

  function when({ inMs }: Upcoming): string {
    if (inMs === null) return t().waits;
    return inMs === 0 ? t().now : t().in(durationText(inMs));
  }
</script>

{#snippet lines(list: readonly Upcoming[])}
  <ul>
    {#each list as line (line.key)}
      <li>
        <span class="when">{when(line)}</span>
        <span class="what">{line.sentence}</span>
        {#if line.atMs !== null}
          {@const at = line.atMs}
          <button
            type="button"
            aria-label={t().runUntil(milliseconds(at), line.sentence)}
            title={t().runUntil2(milliseconds(at))}
            onclick={() => {
              onuntil(at);
            }}>▸</button
          >
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

<div class="next" data-testid="next">
  <p class="clock">{t().theClockShows} <b>{milliseconds(view.nowMs)}</b>.</p>
  {#if !hasNetwork}
    <p class="note">
      {t().hasNoTimersAnd(modelTitle)}
    </p>
  {:else if predicting}
    <p class="note">{t().restOnceYouPredict}</p>
  {:else}
    <h3>{t().due}</h3>
    {#if told.length === 0}
      <p class="note">{t().nothingButRoutine}</p>
    {:else}
      {@render lines(told)}
    {/if}
    <h3>{t().routine}</h3>
    {@render lines(quiet)}
    <p class="note">
      {routineShown ? t().heartbeatsEmptyFetchesAnd : t().heartbeatsEmptyFetchesAndChecks}
    </p>
    <button
      type="button"
      onclick={() => {
        onroutine(!routineShown);
      }}>{routineShown ? t().theSameRunWithout : t().theSameRunWith}</button
    >
  {/if}
</div>

<style>
  p {
    margin: 0 0 8px;
  }
  .clock {
    font-size: 14px;
    font-variant-numeric: tabular-nums;
  }
  .note {
    font-size: 13px;
    color: var(--ink2);
  }
  h3 {
    margin: 10px 0 4px;
    font-size: 12px;
    font-weight: 600;
    color: var(--ink2);
  }
  ul {
    list-style: none;
    margin: 0 0 8px;
    padding: 0;
  }
  li {
    display: grid;
    grid-template-columns: 68px 1fr 28px;
    gap: 6px;
    align-items: center;
    padding: 3px 0;
    border-bottom: 1px solid var(--line);
    font-size: 13px;
  }
  .when {
    font: 12px/1.5 var(--mono);
    color: var(--ink2);
    text-align: right;
    white-space: nowrap;
  }
  .what {
    overflow-wrap: anywhere;
  }
  li button {
    padding: 0;
    min-height: 26px;
    border-color: transparent;
    background: none;
    color: var(--accent);
  }
  @media (width < 1024px) {
    li {
      grid-template-columns: 68px 1fr 44px;
    }
    li button,
    .next > button {
      min-height: 44px;
    }
  }
</style>
