<svelte:options namespace="svg" />

<script lang="ts">
  import type { Watermark } from '../layout/watermarks';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';
  import { verticalPath } from '../layout/paths';

  const { watermark }: { watermark: Watermark } = $props();

  const { x, top, bottom, flag, tooltip, receded } = $derived(watermark);
</script>

{#if flag === null}
  <path
    d={verticalPath(x, top, bottom + 1)}
    stroke="var(--{receded ? 'line2' : 'ink2'})"
    stroke-width="2"
    data-testid="watermark-tick"
  >
    <title>{tooltip}</title>
  </path>
{:else}
  <Selectable
    selection={{ kind: 'highWatermark' }}
    description={tooltip}
    testId="high-watermark"
    spare="above"
    box={flag.box}
  >
    <path
      d={verticalPath(x, top, bottom)}
      stroke="var(--{receded ? 'ink3' : 'accent'})"
      stroke-width={receded ? 2 : 4}
    />
    <Label label={flag} titled={false} />
  </Selectable>
{/if}
