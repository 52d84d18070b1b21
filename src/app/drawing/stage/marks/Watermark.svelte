<svelte:options namespace="svg" />

<script lang="ts">
  import type { Watermark } from '../layout/watermarks';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';
  import { verticalPath } from '../layout/paths';

  const { watermark }: { watermark: Watermark } = $props();

  const { x, top, bottom, flag, tooltip, opacity } = $derived(watermark);
</script>

{#if flag === null}
  <path
    d={verticalPath(x, top, bottom + 1)}
    stroke="var(--ink2)"
    {opacity}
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
    {opacity}
    spare="above"
    box={flag.box}
  >
    <path
      d={verticalPath(x, top, bottom)}
      stroke="var(--{flag.tone})"
      stroke-width={flag.look === 'flag' ? 4 : 2}
    />
    <Label label={flag} titled={false} />
  </Selectable>
{/if}
