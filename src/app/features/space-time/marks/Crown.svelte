<svelte:options namespace="svg" />

<script lang="ts">
  import type { Point } from '../../../ui/layout/geometry';

  interface Props {
    /** Left end of the crown's foot. */
    readonly foot: Point;
    readonly scale: number;
    /** Hollow and grey: believes that it leads. */
    readonly hollow?: boolean;
  }
  const { foot, scale, hollow = false }: Props = $props();

  const u = $derived(0.86 * scale);
  const path = $derived(
    `M${foot.x},${foot.y}v${-9 * u}l${4 * u},${3 * u}l${4 * u},${-6 * u}l${4 * u},${6 * u}l${4 * u},${-3 * u}v${9 * u}z`,
  );
</script>

<path
  d={path}
  fill={hollow ? 'none' : 'var(--accent)'}
  stroke={hollow ? 'var(--ink3)' : 'none'}
  stroke-width={1.4 * scale}
/>
