<svelte:options namespace="svg" />

<script lang="ts">
  import type { WatermarkMark } from '../../layout/kafka/watermarks';
  import Selectable from '../Selectable.svelte';

  interface Props {
    readonly mark: WatermarkMark;
    readonly scale: number;
    /** A sentence, for the leader's flag: it can be selected. */
    readonly sentence: string;
    readonly selected: boolean;
    readonly onselect: () => void;
  }
  const { mark, scale, sentence, selected, onselect }: Props = $props();

  const { label } = $derived(mark);
  const colour = $derived(mark.leads ? '--accent' : '--ink2');
</script>

<g class="watermark">
  {#if mark.leads}
    <path
      d="M{mark.x},{mark.top}V{mark.bottom}"
      stroke="var(--surface)"
      stroke-width={4.6 * scale}
    />
  {/if}
  <path
    d="M{mark.x},{mark.top}V{mark.bottom}"
    stroke="var({colour})"
    stroke-width={(mark.leads ? 2.8 : 1.6) * scale}
    stroke-dasharray={mark.hidden ? `${2 * scale} ${3 * scale}` : null}
  />
</g>
{#snippet text()}
  <text
    x={label.x + label.width / 2}
    y={label.y + label.height / 2 + 4 * scale}
    text-anchor="middle"
    font-size={11 * scale}
    font-weight={mark.leads ? 700 : 400}
    class="mono"
    class:halo={!mark.leads}
    stroke-width={mark.leads ? null : 3 * scale}
    fill="var({mark.leads ? '--on-accent' : '--ink2'})">{mark.text}</text
  >
{/snippet}
{#if mark.leads && mark.text !== ''}
  <Selectable
    label={sentence}
    box={label}
    touch="below"
    rx={4 * scale}
    {scale}
    {selected}
    {onselect}
  >
    <rect
      x={label.x}
      y={label.y}
      width={label.width}
      height={label.height}
      rx={4 * scale}
      fill="var(--accent)"
    />
    {@render text()}
  </Selectable>
{:else}
  {@render text()}
{/if}

<style>
  .watermark,
  text {
    pointer-events: none;
  }
  /* Keeps the thread away from the letters. */
  .halo {
    stroke: var(--surface);
    paint-order: stroke;
    stroke-linejoin: round;
  }
</style>
