<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { BrokerId } from '../../../core/ids';
  import type { ClusterView, LogWindow } from '../../../core/view';
  import type { Layout } from './layout/layout';

  /** The rows' names and, where there is room, LEO and HW at the playhead. */
  const {
    brokers,
    layout,
    view,
  }: {
    brokers: readonly BrokerId[];
    layout: Layout;
    /** Of the frame itself: the lines of a long run have only samples. */
    view: ClusterView<LogWindow> | null;
  } = $props();

  const leader = $derived(view?.brokers.find(({ brokerId }) => brokerId === view.partition.leader));
  const middle = $derived((layout.steps.top + layout.steps.bottom) / 2);
  const isTall = $derived(layout.steps.bottom - layout.steps.top >= 20);
  const hasValues = $derived(layout.left - layout.names >= 110);
  const leo = $derived({ x: layout.names, y: isTall ? middle - 7 : middle });
  const hw = $derived({
    x: layout.names + (isTall ? 0 : 46),
    y: isTall ? middle + 8 : middle,
  });
</script>

{#each layout.bands as band, row (brokers[row])}
  {@const broker = brokers[row] ?? 0}
  <text
    x={layout.names}
    y={band.y + band.height / 2 + layout.bandFont * 0.36}
    font-size={layout.bandFont}
    >{hasValues || broker < 100 ? t().broker(broker) : `B${broker}`}</text
  >
{/each}
<g class="leo">
  <text x={leo.x} y={leo.y + 4} font-size={isTall ? 12 : 11}>LEO</text>
  <path d="M{leo.x + (isTall ? 29 : 26)},{leo.y}h{isTall ? 19 : 14}" />
</g>
<g class="hw">
  <text x={hw.x} y={hw.y + 4} font-size={isTall ? 12 : 11}>HW</text>
  <path d="M{hw.x + (isTall ? 29 : 23)},{hw.y}h{isTall ? 19 : 13}" />
</g>
{#if hasValues && isTall && view !== null}
  <text class="mono value" x={layout.left - 10} y={leo.y + 4}>{leader?.log.endOffset ?? '–'}</text>
  <text class="mono value high" x={layout.left - 10} y={hw.y + 4}
    >{view.partition.highWatermark}</text
  >
{/if}
<text x={layout.names} y={layout.events + 4} font-size={layout.bandFont}>{t().events}</text>
{#if layout.rail !== null}
  <text x={layout.names} y={layout.rail.y + 4} font-size={layout.bandFont}>{t().beats}</text>
{/if}

<style>
  text {
    fill: var(--ink2);
  }
  path {
    fill: none;
    stroke: var(--ink2);
    stroke-width: 1.6;
    stroke-dasharray: 4 3;
  }
  .hw text,
  .high {
    fill: var(--accent);
    font-weight: 700;
  }
  .hw path {
    stroke: var(--accent);
    stroke-width: 2.4;
    stroke-dasharray: none;
  }
  .value {
    font-size: 11px;
    text-anchor: end;
  }
</style>
