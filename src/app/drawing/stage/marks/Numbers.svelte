<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../ui/layout/epoch-look';
  import { shapesOf, SMALLEST_TYPE, textBox, type Text } from '../layout/labels';

  /** Draws a leader epoch in a hexagon of the epoch's colour, or broker ids in circles. The hexagon is hollow on a record. */
  const { text, isHollow = false }: { text: Text; isHollow?: boolean } = $props();

  const size = $derived(text.size ?? SMALLEST_TYPE);
  const left = $derived(textBox(text).x);
  const look = $derived(text.shape === 'epoch' ? epochLook(Number(text.text)) : null);
</script>

<!-- Every transform makes each paint slower, so this rarely moving mark uses plain coordinates. -->
<g opacity={text.opacity} data-testid={text.shape}>
  {#each shapesOf(text) as { number, x, width, height }, index (index)}
    {#if look === null}
      <rect
        x={left + x - width / 2}
        y={text.y - height / 2}
        {width}
        {height}
        rx={height / 2}
        fill="var(--card)"
        stroke="var(--ink)"
        stroke-width="1.2"
      />
    {:else}
      {const side = $derived(height / 4)}
      <path
        d="M{left} {text.y - side}l{x} {-side} {x} {side}v{2 * side}l{-x} {side} {-x} {-side}z"
        fill={isHollow ? 'var(--card)' : look.fill}
        stroke={isHollow ? look.fill : 'var(--card)'}
        stroke-width="1.5"
      />
    {/if}
    <text
      x={left + x}
      y={text.y + size * 0.36}
      font-size={size}
      font-weight="700"
      text-anchor="middle"
      fill={look === null || isHollow ? 'var(--ink)' : look.onFill}
    >
      {number}
    </text>
  {/each}
</g>
