<svelte:options namespace="svg" />

<script lang="ts">
  import type { GateMark } from '../layout/checks';

  const { gate }: { gate: GateMark } = $props();

  const half = $derived(gate.size / 2);
  const gap = $derived(half * 0.75 * gate.open);
</script>

<path
  d="M{-half} 0H{-gap}M{half} 0H{gap}"
  transform="translate({gate.x} {gate.y}) rotate({gate.isUpright ? 90 : 0})"
  opacity={gate.opacity}
  stroke="var(--{gate.tone === 'ink' ? 'ink3' : gate.tone})"
  stroke-width={gate.size > 50 && gate.tone !== 'ink' ? 8 : 5}
  stroke-linecap="round"
  pointer-events="none"
  data-testid="gate"
/>
