<script lang="ts">
  import { epochLook } from '../../ui/layout/epoch-look';
  import type { Period } from './layout/bands';
  import type { IdleMark } from './layout/idle-time';
  import { firstThatFits, type Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';
  import t from '#texts/timeline';

  /** One band per broker, the marks of skipped idle time above them, and a placeholder for the hidden frames. */
  interface Props {
    readonly names: readonly string[];
    readonly bands: readonly (readonly Period[])[];
    readonly idle: readonly IdleMark[];
    readonly layout: Layout;
    readonly scale: FrameScale;
    readonly until: number;
    readonly coloursEpochs: boolean;
  }
  const { names, bands, idle, layout, scale, until, coloursEpochs }: Props = $props();

  const top = $derived(layout.bands[0]?.top ?? 0);
  const hiddenWidth = $derived(scale.right - scale.start(until));
</script>

{#each layout.bands as row, index (index)}
  <div class="row" style:top="{row.top}px" style:height="{row.bottom - row.top}px">
    <span class="name" style:width="{layout.left - 12}px">{names[index]}</span>
    {#each bands[index] ?? [] as period, at (at)}
      {const look = $derived(
        period.state === 'leader' && period.leaderEpoch !== null
          ? epochLook(period.leaderEpoch, coloursEpochs)
          : null,
      )}
      <div
        class={[
          'period',
          period.state,
          {
            continued: look === null && bands[index]?.[at + 1]?.state === period.state,
            'in-isr': period.role === 'leader' || period.role === 'in-sync',
          },
        ]}
        role="img"
        aria-label={period.description}
        style:left="{period.x}px"
        style:width="{Math.max(2, period.width - 1)}px"
        style:--fill={look?.fill}
        style:color={look?.onFill}
      >
        {#if period.label !== null}<span class="label">{period.label}</span>{/if}
      </div>
    {/each}
    {#if until < scale.frames}
      <div
        class="period unknown"
        style:left="{scale.start(until)}px"
        style:width="{hiddenWidth}px"
      ></div>
    {/if}
  </div>
{/each}
{#each idle as { frame, x, label, description } (frame)}
  <div class="idle" role="img" aria-label={description} style:left="{x}px" style:top="{top - 13}px">
    {#if layout.details !== null}{label}{/if}
  </div>
{/each}
{#if until < scale.frames}
  <div
    class="hidden"
    data-testid="timeline-hidden"
    style:left="{scale.start(until)}px"
    style:width="{hiddenWidth}px"
    style:top="{top}px"
    style:height="{(layout.bands.at(-1)?.bottom ?? top) - top}px"
  >
    <span>{firstThatFits([t().hiddenFuture, t().hiddenFutureShort], hiddenWidth - 16)}</span>
  </div>
{/if}

<style>
  .row,
  .name,
  .period,
  .idle,
  .hidden {
    position: absolute;
    display: flex;
    align-items: center;
    line-height: 12px;
    white-space: nowrap;
  }
  .name {
    justify-content: end;
  }
  .period {
    height: 100%;
    border: 1px solid var(--ink3);
    border-radius: var(--radius-s);
    background: var(--fill, var(--page));
    font-weight: 500;
  }
  /* The playhead passes behind the words. */
  .label {
    z-index: 1;
    margin-left: 5px;
    padding: 0 1px;
    background: inherit;
  }
  .in-isr {
    --fill: var(--accent-bg);
    border-color: var(--accent);
  }
  /* A known epoch has its own hue instead. */
  .leader {
    --fill: var(--ink2);
    color: var(--on-ink);
    border-color: var(--fill);
  }
  .paused,
  .deposed {
    border-style: dashed;
  }
  .out-of-sync {
    --fill: var(--line);
    border-color: var(--socket);
    color: var(--ink);
  }
  .stopped,
  .no-replica,
  .unknown {
    border-style: dotted;
  }
  .fenced {
    --fill: var(--warn-bg);
    border-color: var(--warn);
    color: var(--warn);
  }
  .crashed {
    --fill: var(--bad-bg);
    border-color: var(--bad);
    color: var(--bad);
  }
  /* An outage stays one bar when the broker loses its role in the middle of it. */
  .continued {
    border-right: 0;
    border-radius: var(--radius-s) 0 0 var(--radius-s);
  }
  .continued + .period {
    border-left-style: dotted;
    border-top-left-radius: 0;
    border-bottom-left-radius: 0;
  }
  /* Two slanted strokes, as on a broken axis. */
  .idle {
    height: 12px;
    margin-left: -3px;
    gap: var(--space-1);
  }
  .idle::before {
    content: '';
    width: 3px;
    height: 6px;
    margin-top: var(--space-1);
    border-inline: 1px solid var(--ink3);
    box-sizing: content-box;
    rotate: 15deg;
  }
  .hidden {
    justify-content: center;
  }
  .hidden span:not(:empty) {
    padding: 3px 6px;
    background: var(--page);
  }
</style>
