<svelte:options namespace="svg" />

<script lang="ts">
  import type { StageLayout } from '../layout/layout';
  import type { MiniMapMark } from '../layout/mini-map';
  import WindowControl from './WindowControl.svelte';

  interface Props {
    readonly mark: MiniMapMark;
    readonly layout: StageLayout;
    /** Id of the stage. */
    readonly stage: string;
    readonly onwindow: ((offset?: number) => void) | undefined;
  }
  const { mark, layout, stage, onwindow }: Props = $props();

  const k = $derived(layout.scale);
  const { whole, window } = $derived(mark);
</script>

<text
  x={layout.log.x - 7 * k}
  y={whole.y + whole.height / 2 + 11 * k * 0.36}
  text-anchor="end"
  font-size={11 * k}
  class="mono"
  fill="var(--ink2)">{mark.text}</text
>
<rect
  x={whole.x}
  y={whole.y}
  width={whole.width}
  height={whole.height}
  rx={whole.height / 2}
  fill="var(--line2)"
/>
<rect
  x={window.x}
  y={window.y}
  width={window.width}
  height={window.height}
  rx={whole.height / 2}
  fill="var(--surface)"
  stroke="var(--ink2)"
  stroke-width={1.4 * k}
/>
<path
  d="M{mark.highWatermarkX},{whole.y - 2 * k}v{whole.height + 4 * k}"
  stroke="var(--accent)"
  stroke-width={2.4 * k}
/>
{#if onwindow !== undefined}
  <WindowControl {mark} {layout} {stage} {onwindow} />
{/if}
