<svelte:options namespace="svg" />

<script lang="ts">
  import { polyline } from '../../layout/arrow';
  import type { ParkedMark } from '../../layout/kafka/parked';
  import Arrow from '../Arrow.svelte';
  import Selectable from '../Selectable.svelte';

  interface Props {
    readonly mark: ParkedMark;
    readonly scale: number;
    readonly selected: boolean;
    readonly onselect: () => void;
  }
  const { mark, scale: k, selected, onselect }: Props = $props();

  const { box } = $derived(mark);
  const last = $derived(mark.way.slice(-2));
</script>

<g class="way">
  {#if mark.way.length > 1}
    <path
      d={polyline(mark.way.slice(0, -1))}
      fill="none"
      stroke="var(--line2)"
      stroke-width={1.1 * k}
      stroke-linejoin="round"
    />
    <Arrow points={last} colour="--ink3" width={1.1 * k} />
  {/if}
</g>
<Selectable label={mark.label} {box} rx={5 * k} scale={k} {selected} {onselect}>
  <rect
    x={box.x}
    y={box.y}
    width={box.width}
    height={box.height}
    rx={5 * k}
    fill="var(--surface)"
    stroke="var(--ink2)"
    stroke-width={1.1 * k}
  />
  {#each mark.lines as line, index (index)}
    <text
      x={line.x}
      y={line.y}
      text-anchor="middle"
      font-size={mark.font}
      fill="var({index === 0 ? '--ink' : '--ink2'})">{line.text}</text
    >
  {/each}
</Selectable>

<style>
  .way,
  text {
    pointer-events: none;
  }
</style>
