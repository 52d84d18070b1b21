<script lang="ts">
  import type { Player } from '../../run/player.svelte';
  import type { RunPlayer } from '../../run/run-player.svelte';
  import t from '#texts/timeline';
  import PlayButton from './PlayButton.svelte';

  /** The play button, the clock and the speed. */
  interface Props {
    readonly player: Player;
    readonly clock: string;
    /** The line under the clock. */
    readonly note: string;
    readonly clockTooltip: string;
    readonly stacked: boolean;
    /** The play button stands before the tracks, and the rest under them, so that a phone shows the tracks first. */
    readonly isCompact?: boolean;
    /** Adds the Live button. */
    readonly live?: Pick<RunPlayer, 'isLive' | 'goLive'> | null;
    /** Play goes live from here, so no second button offers that. */
    readonly isAtEnd?: boolean;
    /** Adds the single-frame buttons. */
    readonly frames?: { readonly index: number; readonly lastFrame: number } | null;
  }
  const {
    player,
    clock,
    note,
    clockTooltip,
    stacked,
    isCompact = false,
    live = null,
    isAtEnd = false,
    frames = null,
  }: Props = $props();

  const SPEEDS = [
    [1, '0.5×'],
    [2, '1×'],
    [3, '2×'],
    [4, '4×'],
    [5, '8×'],
  ] as const;

  let openedByPointer = false;
</script>

{#snippet frameButton(direction: -1 | 1, name: string, disabled: boolean)}
  <button
    type="button"
    aria-label={name}
    title={name}
    aria-disabled={disabled}
    onclick={() => {
      player.step(direction);
    }}
  >
    <svg viewBox="-10 -10 20 20" aria-hidden="true">
      <path d="M{-3 * direction},-5L{3 * direction},0L{-3 * direction},5" />
    </svg>
  </button>
{/snippet}

<div
  class={['transport', { stacked, compact: isCompact }]}
  role="group"
  aria-label={t().controlsName}
>
  <span class={['play', { raised: live === null }]}><PlayButton {player} /></span>
  <p class="clock" title={clockTooltip}>
    <span class="time" data-testid="clock">{clock}</span>
    <span data-testid="pace">{note}</span>
  </p>
  <label title={t().speedTooltip}>
    {#if live === null}{t().speedLabel}{/if}
    <select
      aria-label={t().speedLabel}
      value={player.speed}
      onpointerdown={() => {
        openedByPointer = true;
      }}
      onblur={() => {
        openedByPointer = false;
      }}
      onchange={({ currentTarget }) => {
        player.setSpeed(SPEEDS[currentTarget.selectedIndex]?.[0] ?? 2);
        // A focused list would take Space and the arrow keys away from playback.
        if (openedByPointer) currentTarget.blur();
      }}
    >
      {#each SPEEDS as [speed, name] (speed)}<option value={speed}>{name}</option>{/each}
    </select>
  </label>
  {#if live !== null && (live.isLive || !isAtEnd)}
    <button
      type="button"
      class="live"
      data-testid="live"
      aria-disabled={live.isLive}
      title={live.isLive ? t().liveTooltip : t().goLiveTooltip}
      onclick={({ currentTarget, detail }) => {
        live.goLive();
        // After a click, Space should pause, not press this button again.
        if (detail > 0) currentTarget.blur();
      }}
    >
      {live.isLive ? t().liveLabel : t().goLiveButton}
    </button>
  {/if}
  {#if frames !== null}
    <div class="frames">
      {@render frameButton(-1, t().previousFrameButton, frames.index <= 0)}
      <span>{t().frameNumber(frames.index)}</span>
      {@render frameButton(1, t().nextFrameButton, frames.index >= frames.lastFrame)}
    </div>
  {/if}
</div>

<style>
  .transport {
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    align-items: center;
    gap: 6px 10px;
    padding: 19px 0 0 var(--space-5);
    contain: layout paint;
  }
  .stacked {
    gap: 0 10px;
    padding: 6px var(--space-3) 0;
  }
  .compact {
    order: 1;
    padding-top: 0;
    contain: none;
  }
  .play {
    display: grid;
  }
  .compact .play {
    position: absolute;
    top: 24px;
    left: 6px;
    z-index: 3;
  }
  /* A lesson shows only the top of its timeline, and has no names of steps in that corner. */
  .compact .raised {
    top: 6px;
  }
  svg {
    width: 24px;
    height: 24px;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  button {
    display: grid;
    place-items: center;
    padding: 0;
  }
  /* A fixed size keeps the running clock from laying out anything else. */
  .clock {
    display: grid;
    grid-template-rows: 21px 19px;
    width: 108px;
    height: 40px;
    font-size: var(--text-s);
    white-space: nowrap;
    contain: strict;
  }
  .time {
    color: var(--ink);
    font: 600 var(--text-m)/21px var(--mono);
  }
  label {
    font-size: var(--text-s);
    white-space: nowrap;
  }
  .stacked label {
    margin-left: auto;
  }
  select {
    padding: 0 2px;
    border-color: transparent;
    color: inherit;
    font-size: inherit;
    cursor: pointer;
  }
  select:hover {
    border-color: var(--socket);
  }
  .live {
    display: flex;
    gap: 5px;
    min-height: 24px;
    padding: 0 7px;
    border-color: var(--accent);
    border-radius: var(--radius-l);
    color: var(--accent);
    font-size: var(--text-xs);
    font-weight: 600;
    white-space: nowrap;
  }
  .live[aria-disabled='true'] {
    border-color: transparent;
    background: none;
    color: var(--ink);
    cursor: default;
  }
  .live[aria-disabled='true']::before {
    content: '';
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--accent);
  }
  .frames {
    flex: 0 0 100%;
    display: flex;
    align-items: center;
    justify-content: space-between;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .frames button {
    width: 32px;
    fill: none;
  }
  .frames [aria-disabled='true'] {
    color: var(--socket);
    cursor: default;
  }
  /* The speed list is 44 px high on small screens. */
  @media (width < 1024px) {
    .transport:not(.stacked) {
      row-gap: 0;
      padding-top: var(--space-3);
    }
  }
</style>
