<script lang="ts">
  import type { ExplainedEvent } from '../explain/explanation';
  import { timeParts } from '../explain/time';
  import type { Player } from '#app/run/player.svelte.ts';
  import t from '#texts/incident-page';
  import ToneMark from './ToneMark.svelte';

  /** The events in order. A long history is listed one page at a time, which follows the playhead. */
  const { events, player }: { events: readonly ExplainedEvent[]; player: Player } = $props();

  const PAGE = 200;
  const from = $derived(player.index - (player.index % PAGE));

  function reveal(node: HTMLElement): void {
    if (matchMedia('(width >= 1024px)').matches) node.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet jump(frame: number, name: string)}
  <button
    type="button"
    onclick={() => {
      player.seek(frame);
    }}
  >
    {name}
  </button>
{/snippet}

{#if from > 0}{@render jump(from - 1, t().earlierButton)}{/if}
<ol class="bare" data-testid="event-list">
  {#each
    events.slice(from, from + PAGE) as { time, timeInherited, tone, headline }, place (from + place)
  }
    {const isCurrent = $derived(from + place === player.index)}
    <li>
      <button
        class="item"
        type="button"
        aria-current={isCurrent ? 'true' : undefined}
        {@attach isCurrent ? reveal : null}
        onclick={() => {
          player.seek(from + place);
        }}
      >
        <span class="time">
          {time === null || timeInherited ? '–' : timeParts(time).clock.slice(0, 8)}
        </span>
        <ToneMark {tone} />
        <span>{headline}</span>
      </button>
    </li>
  {/each}
</ol>
{#if from + PAGE < events.length}{@render jump(from + PAGE, t().laterButton)}{/if}

<style>
  .time {
    color: var(--ink2);
    font: var(--text-xs) var(--mono);
  }
  .item {
    display: grid;
    grid-template-columns: 8ch auto minmax(0, 1fr);
    align-items: baseline;
    gap: var(--space-2);
    padding-inline: var(--space-2);
  }
</style>
