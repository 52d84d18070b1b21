<svelte:options namespace="svg" />

<script lang="ts">
  import type { StageLayout } from '../layout/layout';
  import type { ProduceListRowMark } from '../layout/side';
  import { grow } from '../../../ui/layout/geometry';
  import Selectable from './Selectable.svelte';

  interface Props {
    readonly row: ProduceListRowMark;
    readonly layout: StageLayout;
    readonly selected: boolean;
    readonly onselect: () => void;
  }
  const { row, layout, selected, onselect }: Props = $props();

  const TONES: Readonly<Record<ProduceListRowMark['tone'], string>> = {
    ok: '--ok',
    bad: '--bad',
    ink: '--ink',
    quiet: '--ink2',
  };
  const k = $derived(layout.scale);
  const font = $derived(layout.phone ? 11 * k : layout.font);
  const { x, y, width, height } = $derived(row.box);
  const right = $derived(x + width - 5 * k);
  const first = $derived(layout.phone ? y + height / 2 + font * 0.36 : y + 14 * k);
  const second = $derived(layout.phone ? first : y + 28 * k);
</script>

<Selectable
  label={row.label}
  box={layout.phone ? row.box : grow(row.box, -2 * k)}
  touch={layout.phone ? 'around' : null}
  rx={layout.phone ? height / 2 : 4 * k}
  scale={k}
  {selected}
  {onselect}
>
  <g>
    {#if row.text !== row.whole}<title>{row.whole}</title>{/if}
    <rect
      {x}
      {y}
      {width}
      {height}
      rx={layout.phone ? height / 2 : 4 * k}
      fill="var({row.lost ? '--bad-bg' : row.current && !layout.phone ? '--isr' : '--surface'})"
      stroke={layout.phone ? `var(${TONES[row.tone]})` : 'none'}
      stroke-width={1.1 * k}
    />
    {#if !layout.phone}
      {#if row.lost}
        <rect {x} {y} width={3.5 * k} {height} fill="var(--bad)" />
      {/if}
      <path
        d="M{x + 5 * k},{y + height}H{x + width - 5 * k}"
        stroke="var(--line)"
        stroke-width={0.8 * k}
      />
    {/if}
    <text
      x={x + (layout.phone ? 6 : 6) * k}
      y={first}
      font-size={font}
      class="mono"
      class:lost={row.lost}
      fill="var({row.lost ? '--bad' : '--ink'})">{row.text}</text
    >
    {#if !layout.phone}
      <text x={right} y={first} text-anchor="end" font-size={11 * k} class="mono" fill="var(--ink2)"
        >acks {row.acks}</text
      >
    {/if}
    <text
      x={right}
      y={second}
      text-anchor="end"
      font-size={font}
      font-weight={row.lost ? 700 : 400}
      fill="var({TONES[row.tone]})">{row.status}</text
    >
  </g>
</Selectable>

<style>
  .lost {
    text-decoration: line-through;
  }
</style>
