<svelte:options namespace="svg" />

<script lang="ts">
  import { centerOf } from '../../stage/layout/labels';
  import Texts from '../../stage/marks/Texts.svelte';
  import type { ZoneBand } from '../layout/zone-bands';

  const { band }: { band: ZoneBand } = $props();
  const { box, hasFailed, name } = $derived(band);
</script>

<!-- Each broker's description names its zone. -->
<g aria-hidden="true" data-testid="zone-band">
  <rect
    {...box}
    rx="12"
    fill={hasFailed ? 'var(--bad-bg)' : 'none'}
    stroke="var(--{hasFailed ? 'bad' : 'ink3'})"
    stroke-dasharray="9 4"
  />
  {#if name !== null}
    {const { x, y } = $derived(centerOf(name.box))}
    <g transform="translate({x} {y}) rotate(-90)">
      <Texts texts={[{ ...name.line, x: 0, y: 0, anchor: 'middle' }]} />
    </g>
  {/if}
</g>
