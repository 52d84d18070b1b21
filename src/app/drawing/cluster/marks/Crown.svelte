<svelte:options namespace="svg" />

<script lang="ts">
  import type { Box } from '../../../ui/layout/geometry';
  import { centerOf } from '../../stage/layout/labels';
  import { linePath, type Path } from '../../stage/layout/paths';
  import Icon from '../../stage/marks/Icon.svelte';

  interface Props {
    readonly box: Box;
    /** Empty unless it is on its way to a new leader. */
    readonly way: Path;
    readonly isHollow: boolean;
  }
  const { box, way, isHollow }: Props = $props();

  const ICON_WIDTH = 18;

  const { x, y } = $derived(centerOf(box));
  const travels = $derived(way.length > 0);
</script>

{#if travels}
  <path
    d={linePath(way)}
    fill="none"
    stroke="var(--accent)"
    stroke-width="3"
    stroke-dasharray="0 7"
    stroke-linecap="round"
  />
{/if}
<g transform="translate({x} {y}) scale({box.width / ICON_WIDTH})" data-testid="crown">
  <Icon name={isHollow && !travels ? 'hollow-crown' : 'crown'} x={0} y={1} />
</g>
