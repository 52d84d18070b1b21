<script lang="ts">
  import { nextPanel as t } from './messages/next-panel';
  import { common } from '../../ui/messages/common';
  import { milliseconds } from '../../../i18n/words';
  import { upcoming, type Upcoming } from './layout/next';
  import { durationText } from '../../ui/layout/duration';
  import { getRunContext } from '../../run/context';
  import type { PanelProps } from '../../run/panel-props';
  import {
    showBackgroundTraffic,
    showsBackgroundTraffic,
  } from '../configuration/background-traffic';

  /** What is due as things stand: messages, timers and sessions, with their times. */
  const { run, moment }: PanelProps = $props();
  const { session, player, commands, predictions } = getRunContext();
  const { view, startMs } = $derived(moment.frame);
  /** The upcoming events would give away the answer to an open question. */
  const predicting = $derived(predictions.blankAfter !== null);
  /** Whether heartbeats, empty fetches and checks are frames of this run. */
  const backgroundShown = $derived(showsBackgroundTraffic(run));

  const all = $derived(upcoming(view));
  const scheduled = $derived(all.filter(({ isQuiet }) => !isQuiet));
  const quiet = $derived(all.filter(({ isQuiet }) => isQuiet));
  const hasNetwork = $derived(view.capabilities.network);

  function when({ inMs }: Upcoming): string {
    if (inMs === null) return t().waiting;
    return inMs === 0 ? t().now : t().dueIn(durationText(inMs));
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
            aria-label={t().runUntil(milliseconds(at - startMs), line.sentence)}
            title={t().runUntilTooltip(milliseconds(at - startMs))}
            onclick={() => {
              commands.runUntil({ kind: 'time', atMs: at });
            }}
          >
            ▸
          </button>
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

<div class="next" data-testid="next">
  <p class="clock">{t().clockLabel} <b>{milliseconds(view.nowMs - startMs)}</b>.</p>
  {#if !hasNetwork}
    <p class="note">
      {t().noTimersNote(run.modelTitle)}
    </p>
  {:else if predicting}
    <p class="note">{common().restOnceYouPredict}</p>
  {:else}
    <h3>{t().scheduledHeading}</h3>
    {#if scheduled.length === 0}
      <p class="note">{t().onlyBackgroundTraffic}</p>
    {:else}
      {@render lines(scheduled)}
    {/if}
    {#if (view.unlisted?.messages ?? 0) > 0}
      <p class="note">{t().unlistedMessages(view.unlisted?.messages ?? 0)}</p>
    {/if}
    <h3>{t().backgroundHeading}</h3>
    {@render lines(quiet)}
    <p class="note">
      {backgroundShown ? t().backgroundShownNote : t().backgroundHiddenNote}
    </p>
    <button
      type="button"
      onclick={() => {
        player.stop();
        void showBackgroundTraffic(session, !backgroundShown);
      }}
    >
      {backgroundShown ? t().hideBackgroundButton : t().showBackgroundButton}
    </button>
  {/if}
</div>

<style>
  p {
    margin: 0 0 var(--space-2);
  }
  .clock {
    font-size: var(--text-s);
    font-variant-numeric: tabular-nums;
  }
  .note {
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  h3 {
    margin: 10px 0 var(--space-1);
    font-size: var(--text-xs);
    font-weight: 600;
    color: var(--ink2);
  }
  ul {
    list-style: none;
    margin: 0 0 var(--space-2);
    padding: 0;
  }
  li {
    display: grid;
    grid-template-columns: 68px 1fr 28px;
    gap: 6px;
    align-items: center;
    padding: 3px 0;
    border-bottom: 1px solid var(--line);
    font-size: var(--text-xs);
  }
  .when {
    font: var(--text-xs)/1.5 var(--mono);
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
