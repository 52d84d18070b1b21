<svelte:options namespace="svg" />

<script lang="ts">
  import type { Selection } from '../../../../core/model';
  import { grow } from '../../../ui/layout/geometry';
  import type { Pin } from '../layout/watermarks';
  import { getStage } from './context';
  import Selectable from './Selectable.svelte';
  import { polygonPath } from '../layout/paths';

  /** `lit`: the pin's fetch is being answered. */
  const { pin, lit }: { pin: Pin; lit: boolean } = $props();

  const COLORS = { 'in-sync': 'var(--accent)', slowest: 'var(--warn)', outside: 'var(--ink2)' };

  const stage = getStage();
  const { box, tip, state: status, hollow, follower } = $derived(pin);
  const color = $derived(pin.receded ? 'var(--ink3)' : COLORS[status]);
  const isPale = $derived(pin.receded || status === 'outside');
  const x = $derived(box.x + box.width / 2);
  const y = $derived(box.y + box.height / 2);
  const selection: Selection = $derived(
    hollow
      ? { kind: 'parkedFetch', broker: pin.leader, follower }
      : { kind: 'isr', broker: follower },
  );
</script>

{#snippet body()}
  <rect
    x={box.x - 3}
    y={box.y - 3}
    width={box.width + 6}
    height={box.height + 6}
    fill="transparent"
  />
  {#if lit}<rect {...grow(box, 6)} rx={box.height} fill="var(--accent)" opacity="0.3" />{/if}
  <path d={polygonPath([tip, { x: x - 7, y: y - 3 }, { x: x + 7, y: y - 3 }])} fill={color} />
  <!-- Shape repeats colour: the slowest pin is square, and one outside the ISR has a dashed rim. -->
  <rect
    x={box.x}
    y={box.y}
    width={box.width}
    height={box.height}
    rx={status === 'slowest' ? 3 : box.height / 2}
    fill={hollow ? 'var(--surface)' : isPale ? 'var(--line)' : color}
    stroke={color}
    stroke-width={isPale ? 1.2 : 2}
    stroke-dasharray={status === 'outside' ? '4 2' : undefined}
    data-state={status}
  />
  <text
    {x}
    y={y + 5}
    font-size="14"
    font-weight="700"
    text-anchor="middle"
    fill={isPale ? 'var(--ink2)' : hollow ? color : 'var(--surface)'}
  >
    {follower}
  </text>
{/snippet}

<!-- Pins stand too close for a finger. Inspecting the follower gives the same facts. -->
{#if stage.touch}
  <g role="img" aria-label={pin.description} data-testid="pin-{follower}">{@render body()}</g>
{:else}
  <Selectable {selection} description={pin.description} testId="pin-{follower}" {box}>
    {@render body()}
  </Selectable>
{/if}
