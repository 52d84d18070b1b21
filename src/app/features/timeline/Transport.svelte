<script lang="ts" module>
  /** Playing speeds by number key. */
  const SPEEDS = ['0.5×', '1×', '2×', '4×', '8×'];
</script>

<script lang="ts">
  import { timeline as t } from './messages/timeline';
  const {
    playing,
    speed,
    atStart = false,
    atEnd = false,
    phone = false,
    onplay,
    onspeed,
    onstep,
    onbeat,
    onend,
  }: {
    playing: boolean;
    /** 1 to 5. */
    speed: number;
    atStart?: boolean;
    atEnd?: boolean;
    /** Larger targets over the whole width; the beats have buttons of their own there. */
    phone?: boolean;
    onplay: () => void;
    onspeed: (speed: 1 | 2 | 3 | 4 | 5) => void;
    onstep: (direction: -1 | 1) => void;
    onbeat: (direction: -1 | 1) => void;
    onend: (which: 'start' | 'end') => void;
  } = $props();

  const nextSpeed = $derived(([2, 3, 4, 5, 1] as const)[speed - 1] ?? 2);
</script>

{#snippet control(name: string, key: string, path: string, idle: boolean, act: () => void)}
  <button
    type="button"
    aria-label="{name} ({key})"
    title="{name} ({key})"
    aria-disabled={idle}
    onclick={act}
  >
    <svg viewBox="-10 -10 20 20" aria-hidden="true"><path d={path} /></svg>
  </button>
{/snippet}

<div class="transport" class:phone role="group" aria-label={t().playing}>
  {@render control(t().toTheStart, t().home, 'M-6,-6V6M6,-6L-3,0L6,6Z', atStart, () => {
    onend('start');
  })}
  {#if !phone}
    {@render control(
      t().previousBeat2,
      t().shiftLeftOrPage,
      'M8,-6L0,0L8,6ZM-2.6,0A2.7,2.7,0,1,1,-8,0A2.7,2.7,0,1,1,-2.6,0Z',
      atStart,
      () => {
        onbeat(-1);
      },
    )}
  {/if}
  {@render control(t().oneFrameBack, t().left, 'M5,-6.5L-4.5,0L5,6.5Z', atStart, () => {
    onstep(-1);
  })}
  <button
    type="button"
    class="play"
    aria-label={t().space(playing ? t().pause : t().play)}
    title={t().space(playing ? t().pause : t().play)}
    onclick={onplay}
  >
    <svg viewBox="-10 -10 20 20" aria-hidden="true">
      <path d={playing ? 'M-5,-6H-1.6V6H-5ZM1.6,-6H5V6H1.6Z' : 'M-4,-6.5L6,0L-4,6.5Z'} />
    </svg>
  </button>
  {@render control(t().oneFrameOn, t().right, 'M-5,-6.5L4.5,0L-5,6.5Z', atEnd, () => {
    onstep(1);
  })}
  {#if !phone}
    {@render control(
      t().nextBeat2,
      t().shiftRightOrPage,
      'M-8,-6L0,0L-8,6ZM8,0A2.7,2.7,0,1,1,2.6,0A2.7,2.7,0,1,1,8,0Z',
      atEnd,
      () => {
        onbeat(1);
      },
    )}
  {/if}
  {@render control(t().toTheEnd, t().end, 'M6,-6V6M-6,-6L3,0L-6,6Z', atEnd, () => {
    onend('end');
  })}
  <button
    type="button"
    class="speed"
    aria-label={t().speedPressForTo(SPEEDS[speed - 1] ?? 1, SPEEDS[nextSpeed - 1] ?? 1)}
    title={t().speedTo}
    onclick={() => {
      onspeed(nextSpeed);
    }}>{SPEEDS[speed - 1]}</button
  >
</div>

<style>
  .transport {
    display: flex;
    align-items: center;
    flex: none;
    pointer-events: auto;
  }
  button {
    flex: none;
    display: grid;
    place-items: center;
    width: 30px;
    height: 30px;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: 7px;
    background: none;
    color: var(--ink2);
    cursor: pointer;
  }
  button:hover {
    background: var(--bg);
    color: var(--ink);
  }
  button[aria-disabled='true'] {
    color: var(--line2);
    cursor: default;
    background: none;
  }
  @media (forced-colors: active) {
    button[aria-disabled='true'] {
      color: GrayText;
    }
  }
  button:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -1px;
  }
  svg {
    width: 21px;
    height: 21px;
    fill: currentColor;
    stroke: currentColor;
    stroke-width: 1.4;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  .play {
    width: 30px;
    margin: 0 3px;
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
  }
  .play:hover {
    background: var(--accent);
    color: var(--on-accent);
    box-shadow: 0 0 0 3px var(--isr);
  }
  .play:focus-visible {
    outline-offset: 2px;
  }
  .speed {
    width: 42px;
    font: 600 12px/1 var(--mono);
  }
  .phone {
    justify-content: space-between;
    padding: 6px 10px;
    background: var(--surface);
  }
  .phone button {
    width: 48px;
    height: 48px;
  }
  .phone svg {
    width: 24px;
    height: 24px;
  }
  .phone .play {
    width: 52px;
    height: 52px;
    margin: -2px 0;
  }
  .phone .speed {
    font-size: 14px;
  }
</style>
