<script lang="ts">
  import type { Overview } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import type { Layout } from './layout/layout';
  import { offsetLines } from './layout/offset-lines';
  import type { FrameScale } from './layout/scale';
  import t from '#texts/timeline';

  /** The rows of the Internals level: the leader's log end offset, the high watermark, and the name of the events' row. */
  interface Props {
    readonly overview: Overview;
    readonly rows: NonNullable<Layout['details']>;
    readonly scale: FrameScale;
    readonly until: number;
  }
  const { overview, rows, scale, until }: Props = $props();
  const { session } = getRunContext();

  const lines = $derived(offsetLines(overview, rows.offsets, scale, until));
  // The values at the playhead come from the frame, because the lines of a long run are only samples.
  const view = $derived(session.moment?.frame.view);
  const leader = $derived(view?.brokers.find(({ brokerId }) => brokerId === view.partition.leader));
</script>

<div class="names" style:top="{rows.offsets.top}px" style:width="{scale.left - 12}px">
  <span><abbr title={t().logEndOffsetName}>LEO</abbr> {leader?.log.endOffset ?? '–'}</span>
  <span class="watermark" data-testid="timeline-watermark">
    <abbr title={t().highWatermarkName}>HW</abbr>
    {view?.partition.highWatermark}
  </span>
  <span>{t().eventsRow}</span>
</div>
<svg width="100%" height={rows.events.bottom} role="presentation">
  <g aria-hidden="true">
    {#each [lines.logEndOffset, lines.highWatermark] as { path, values }, line (line)}
      <g class={line === 0 ? 'log-end' : 'watermark'}>
        <path d={path} />
        {#each values as { frame, value, x, y } (frame)}<text class="mono" {x} {y}>
            {value}
          </text>{/each}
      </g>
    {/each}
  </g>
</svg>

<style>
  .names,
  svg {
    position: absolute;
  }
  .names {
    display: flex;
    flex-direction: column;
    align-items: end;
    line-height: 20px;
    white-space: nowrap;
  }
  /* The lines are slow to paint and do not change with the playhead, so they get their own layer. */
  svg {
    top: 0;
    pointer-events: none;
    will-change: transform;
  }
  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 2.4;
  }
  text {
    fill: currentColor;
  }
  .log-end path {
    stroke-width: 1.6;
    stroke-dasharray: 4 3;
  }
  .watermark {
    color: var(--accent);
    font-weight: 700;
  }
</style>
