<svelte:options namespace="svg" />

<script lang="ts">
  import { crownPath } from '../../../ui/layout/crown-path';
  import type { Icon } from '../layout/lanes';

  interface Props {
    readonly name: Icon;
    readonly x: number;
    readonly y: number;
    readonly size?: number;
  }
  const { name, x, y, size = 1 }: Props = $props();

  const CROWN = crownPath();
  const LOOKS = {
    crown: { d: CROWN, fill: 'var(--accent)', stroke: 'var(--accent)', 'stroke-width': 1.5 },
    'hollow-crown': {
      d: CROWN,
      fill: 'var(--card)',
      stroke: 'var(--ink2)',
      'stroke-width': 1.5,
    },
    cross: { d: 'M-5-5L5 5M5-5L-5 5', stroke: 'var(--bad)', 'stroke-width': 2.5 },
    disk: {
      d: 'M-8-8a8 2 0 0 1 16 0v15a8 2.5 0 0 1-16 0zM-8-8a8 1.5 0 0 0 16 0',
      fill: 'var(--card)',
      stroke: 'var(--ink2)',
      'stroke-width': 1.2,
    },
    pause: { d: 'M-3-4.5v9M3-4.5v9', stroke: 'var(--warn)', 'stroke-width': 3 },
  };
</script>

<path
  {...LOOKS[name]}
  data-icon={name}
  transform="translate({x} {y}) scale({size})"
  stroke-linecap="round"
  stroke-linejoin="round"
/>
