<svelte:options namespace="svg" />

<script lang="ts">
  import type { Wire } from '../layout/links';
  import { linePath } from '../layout/paths';

  /** The wire of a link. It is dotted while the link has a fault, and dashed while the process at either end is not running. */
  const { wire }: { wire: Wire } = $props();

  const TONES = { open: 'wire', cut: 'bad', held: 'warn', slow: 'warn' };
  const hasVerdict = $derived(wire.tone === 'ok' || wire.tone === 'bad');
  const tone = $derived(hasVerdict ? wire.tone : TONES[wire.state]);
</script>

<g opacity={wire.opacity} stroke="var(--{tone})" data-testid="wire" data-state={wire.state}>
  <path
    d={linePath(wire.line)}
    class={{ verdict: hasVerdict }}
    stroke-dasharray={wire.state !== 'open' ? '1 6' : wire.isSilent ? '5 8' : undefined}
  />
  {#each wire.ports ?? [] as port, index (index)}
    <circle cx={port.x} cy={port.y} r="4.2" />
  {/each}
</g>

<style>
  path {
    fill: none;
    stroke-width: 2.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .verdict {
    stroke-width: 3.2;
  }
  circle {
    fill: var(--card);
    stroke-width: 2;
  }
</style>
