<svelte:options namespace="svg" />

<script lang="ts">
  import type { HighWatermarkMark } from '../layout/high-watermark';
  import type { StageLayout } from '../layout/layout';
  import Arrow from './Arrow.svelte';
  import Selectable from './Selectable.svelte';

  interface Props {
    readonly mark: HighWatermarkMark;
    readonly layout: StageLayout;
    /** A sentence. */
    readonly label: string;
    readonly selected: boolean;
    readonly onselect: () => void;
  }
  const { mark, layout, label, selected, onselect }: Props = $props();

  const k = $derived(layout.scale);
  const middle = $derived(mark.flag.y + mark.flag.height / 2);
  const baseline = $derived(middle + layout.font * 0.36);
  const common = $derived(mark.ticks.length === 0);
  const colour = $derived(mark.forgotten ? '--ink3' : '--accent');
</script>

<g class="line">
  {#if mark.old !== null}
    <path
      d="M{mark.old.x},{mark.top}V{mark.bottom}"
      stroke="var(--accent)"
      stroke-width={1.4 * k}
      stroke-dasharray="{4 * k} {4 * k}"
    />
    {#if mark.old.arrowTo !== null}
      <Arrow
        points={[
          { x: mark.old.x, y: middle },
          { x: mark.old.arrowTo, y: middle },
        ]}
        colour="--accent"
        width={1.6 * k}
      />
    {/if}
  {/if}
  <path
    d="M{mark.x},{mark.top}V{common ? mark.bottom : mark.flag.y + mark.flag.height + 8 * k}"
    stroke="var({colour})"
    stroke-width={2.4 * k}
    stroke-dasharray={mark.forgotten || mark.hidden ? `${2 * k} ${5 * k}` : null}
  />
  {#each mark.ticks as tick (tick.brokerId)}
    <path
      d="M{tick.x},{tick.top}V{tick.bottom}"
      stroke="var({tick.leads ? '--accent' : '--ink2'})"
      stroke-width={(tick.leads ? 2.8 : 1.8) * k}
    />
    {#if !layout.compact}
      <text
        x={tick.x}
        y={tick.top - 2 * k}
        text-anchor="middle"
        font-size={11 * k}
        class="mono"
        fill="var({tick.leads ? '--accent' : '--ink2'})">HW {tick.value}</text
      >
    {/if}
  {/each}
  {#each mark.words as word (word.anchor)}
    <text
      x={word.x}
      y={baseline}
      text-anchor={word.anchor}
      font-size={layout.font}
      fill="var(--ink2)">{word.text}</text
    >
  {/each}
</g>
<Selectable {label} box={mark.flag} touch="above" rx={4 * k} scale={k} {selected} {onselect}>
  <rect
    x={mark.flag.x}
    y={mark.flag.y}
    width={mark.flag.width}
    height={mark.flag.height}
    rx={4 * k}
    fill="var({mark.forgotten ? '--surface' : '--accent'})"
    stroke="var({colour})"
    stroke-width={1.1 * k}
    stroke-dasharray={mark.forgotten ? `${3 * k} ${3 * k}` : null}
  />
  <text
    x={mark.flag.x + mark.flag.width / 2}
    y={baseline}
    text-anchor="middle"
    font-size={layout.font}
    font-weight="700"
    class="mono"
    fill="var({mark.forgotten ? '--ink2' : '--on-accent'})">{mark.text}</text
  >
</Selectable>

<style>
  .line {
    pointer-events: none;
  }
</style>
