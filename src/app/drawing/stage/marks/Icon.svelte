<svelte:options namespace="svg" />

<script lang="ts">
  import type { Icon } from '../layout/lanes';

  const { name, x, y, size = 1 }: { name: Icon; x: number; y: number; size?: number } = $props();

  const CROWN = 'M-8 5v-10l4.5 4L0-7l3.5 6L8-5V5z';
  const LOOKS = {
    crown: { d: CROWN, fill: 'var(--accent)', stroke: 'var(--accent)', 'stroke-width': 1.5 },
    'hollow-crown': { d: CROWN, fill: 'none', stroke: 'var(--ink2)', 'stroke-width': 1.5 },
    cross: { d: 'M-5-5L5 5M5-5L-5 5', stroke: 'var(--bad)', 'stroke-width': 2.5 },
    pause: { d: 'M-3-4.5v9M3-4.5v9', stroke: 'var(--warn)', 'stroke-width': 3 },
  };
</script>

<path
  {...LOOKS[name]}
  transform="translate({x} {y}) scale({size})"
  stroke-linecap="round"
  stroke-linejoin="round"
  {...size > 1 ? { 'stroke-width': 3 / size } : {}}
/>
