<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../ui/layout/epoch-look';
  import { shapesOf, SMALLEST_TYPE, textBox, type Text } from '../layout/labels';

  /** A leader epoch in a hexagon of its colour, or the numbers of brokers in circles. */
  const { text }: { text: Text } = $props();

  const size = $derived(text.size ?? SMALLEST_TYPE);
  const look = $derived(text.shape === 'epoch' ? epochLook(Number(text.text)) : null);
</script>

<g
  transform="translate({textBox(text).x} {text.y})"
  opacity={text.opacity}
  data-testid={text.shape}
>
  {#each shapesOf(text) as { number, x, width, height }, index (index)}
    {#if look === null}
      <rect
        x={x - width / 2}
        y={-height / 2}
        {width}
        {height}
        rx={height / 2}
        fill="var(--surface)"
        stroke="var(--ink)"
        stroke-width="1.2"
      />
    {:else}
      <path
        d="M{x} {-height / 2}L{width} {-height / 4}V{height / 4}L{x} {height / 2}L0 {height /
          4}V{-height / 4}z"
        fill={look.fill}
        stroke="var(--surface)"
      />
    {/if}
    <text
      {x}
      y={size * 0.36}
      font-size={size}
      font-weight="700"
      text-anchor="middle"
      fill={look?.onFill ?? 'var(--ink)'}
    >
      {number}
    </text>
  {/each}
</g>
