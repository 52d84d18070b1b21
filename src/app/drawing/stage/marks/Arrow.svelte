<svelte:options namespace="svg" />

<script lang="ts">
  import type { FlightMark } from '../layout/travel';
  import Icon from './Icon.svelte';

  const { flight }: { flight: FlightMark } = $props();

  const { arrow, tip, isFaint, state: status } = $derived(flight);
  const color = $derived(`var(--${isFaint ? 'ink3' : flight.tone})`);
</script>

{#if flight.trail !== null}
  <path d={flight.trail} fill="none" stroke={color} stroke-width="1.2" stroke-dasharray="2 3" />
{/if}
<path
  d={arrow.line}
  fill="none"
  stroke={color}
  stroke-width={isFaint ? 1.2 : 2.4}
  stroke-dasharray={status === 'moving' && !isFaint ? undefined : '5 4'}
  data-testid="arrow"
/>
{#if status === 'lost'}
  <Icon name="cross" {...tip} receded={isFaint} />
{:else}
  <path d={arrow.head} fill={color} stroke={color} />
{/if}
