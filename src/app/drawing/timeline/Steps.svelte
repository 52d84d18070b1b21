<script lang="ts">
  import type { Layout } from './layout/layout';
  import type { Marker, MarkerLabel } from './layout/steps';
  import t from '#texts/timeline';
  import { verticalPath } from '../stage/layout/paths';

  /** A tick for every marker, and a dot with a name for those that have room. The slider above takes the clicks. */
  interface Props {
    readonly markers: readonly Marker[];
    readonly labels: readonly MarkerLabel[];
    /** The marker of the caption's step, or else the one that was reached last. */
    readonly current: Marker | undefined;
    readonly index: number;
    readonly layout: Layout;
  }
  const { markers, labels, current, index, layout }: Props = $props();

  const ticks = $derived(markers.map(({ x }) => verticalPath(x, 0, 5)).join(''));
</script>

<svg width="100%" height="5" style:top="{layout.ticksTop}px" aria-hidden="true">
  <path d={ticks} />
</svg>
{#each labels as { frame, name, kind, tone, hasQuestion, left, right, flipped }, place (place)}
  <div
    class={[
      'step',
      tone,
      { flipped, reached: frame <= index || kind === 'event', current: frame === current?.frame },
    ]}
    data-testid="timeline-step"
    style:left="{left}px"
    style:width="{right - left}px"
    style:top="{layout.stepsY - 8}px"
  >
    {#if hasQuestion}
      <span class="dot question" role="img" aria-label={t().questionAtFrame(frame)}></span>
    {:else}
      <span class="dot"></span>
    {/if}
    {name}
  </div>
{/each}

<style>
  svg,
  .step {
    position: absolute;
  }
  path {
    stroke: var(--ink3);
  }
  .step {
    --tone: var(--accent);
    display: flex;
    align-items: center;
    gap: 3px;
    line-height: 16px;
    white-space: nowrap;
  }
  .flipped {
    flex-direction: row-reverse;
  }
  .good {
    --tone: var(--ok);
  }
  .warning {
    --tone: var(--warn);
  }
  .bad {
    --tone: var(--bad);
  }
  .current {
    color: var(--accent);
    font-weight: 600;
  }
  .current:not(.accent) {
    color: var(--ink);
  }
  .dot {
    flex: none;
    width: 12px;
    height: 12px;
    margin: 2px;
    border: 2px solid var(--ink3);
    border-radius: 50%;
  }
  .question {
    width: 16px;
    height: 16px;
    margin: 0;
    border-width: 1px;
    font-weight: 700;
    line-height: 14px;
    text-align: center;
  }
  .question::before {
    content: '?';
  }
  .reached .dot {
    border-color: var(--tone);
    background: var(--tone);
    color: var(--on-accent);
  }
</style>
