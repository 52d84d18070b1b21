<script lang="ts">
  import { SCORE_COUNTS, type Scoreboard, type ScoreCount } from '../../../../core/scoreboard';
  import { grouped, roundedDuration } from '../../../../i18n/words';
  import type { ResponseTo } from '../../../../worker/protocol';
  import { getRunContext } from '../../../run/context';
  import Dialog from '../../../ui/Dialog.svelte';
  import { clockText } from '../../../drawing/layout';
  import { liveSandbox as t } from '../messages/live-sandbox';

  /** What the application has seen up to the playhead. Each count opens the moments at which it rose. */
  const { scoreboard }: { scoreboard: Scoreboard } = $props();
  const { session, player } = getRunContext();
  let opened = $state.raw<({ count: ScoreCount } & ResponseTo<'scoreMoments'>) | null>(null);

  function valueOf(count: ScoreCount): string {
    if (count !== 'outages') return grouped(scoreboard[count]);
    return scoreboard.outages === 0 ? '0 s' : roundedDuration(scoreboard.withoutWritesMs);
  }

  async function open(count: ScoreCount): Promise<void> {
    await session.attempt(async () => {
      opened = {
        count,
        ...(await session.request({ type: 'scoreMoments', count, upTo: session.index })),
      };
    });
  }
</script>

<div class="scores" role="group" aria-label={t().scoreboard} data-testid="scoreboard">
  {#each SCORE_COUNTS as count (count)}
    <button
      type="button"
      class={['score', scoreboard[count] > 0 && count]}
      aria-haspopup="dialog"
      title={t()[`${count}Meaning`]}
      onclick={() => void open(count)}>{t()[count]} <b>{valueOf(count)}</b></button
    >
  {/each}
</div>

{#if opened !== null}
  <Dialog title={t()[opened.count]} onclose={() => (opened = null)}>
    <p>{t()[`${opened.count}Meaning`]}</p>
    <p>{opened.moments.length === 0 ? t().noMoments : t().chooseMoment}</p>
    <ul>
      {#each opened.moments.toReversed() as { index, nowMs, sentence } (index)}
        <li>
          <button
            type="button"
            onclick={() => {
              player.seek(index);
              opened = null;
            }}><span>{clockText(nowMs, false)}</span> {sentence}</button
          >
        </li>
      {/each}
    </ul>
    {#if opened.hasEarlier}<p>{t().earlierMoments}</p>{/if}
  </Dialog>
{/if}

<style>
  .scores {
    display: flex;
    flex-wrap: wrap;
    margin-left: auto;
  }
  .score {
    padding: 0 8px;
    border-color: transparent;
    color: var(--ink2);
    font-size: 14px;
    white-space: nowrap;
  }
  b {
    color: var(--ink);
    font-size: 17px;
    font-variant-numeric: tabular-nums;
  }
  .acknowledged b {
    color: var(--ok);
  }
  :is(.failed, .lost) b {
    color: var(--bad);
  }
  :is(.duplicated, .reordered, .outages) b {
    color: var(--warn);
  }
  p {
    margin: 6px 0;
  }
  p + p,
  li span {
    color: var(--ink2);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li button {
    display: grid;
    grid-template-columns: 72px 1fr;
    width: 100%;
    margin-top: 4px;
    font-size: 14px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  @media (width < 1024px) {
    .scores {
      display: grid;
      grid-template-columns: repeat(3, auto);
      order: -1;
      width: 100%;
    }
    .score {
      padding: 0 4px;
      font-size: 13px;
      line-height: 1.2;
      white-space: normal;
    }
    b {
      display: block;
    }
  }
</style>
