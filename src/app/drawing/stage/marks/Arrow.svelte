<svelte:options namespace="svg" />

<script lang="ts">
  import type { Tone } from '../layout/labels';
  import type { Arrow } from '../layout/routes';

  const { arrow, tone, solid = false }: { arrow: Arrow; tone: Tone; solid?: boolean } = $props();
</script>

<g pointer-events="none">
  <path
    d={arrow.line}
    fill="none"
    stroke="var(--{tone})"
    stroke-width="2.4"
    stroke-linecap={solid ? 'butt' : 'round'}
    stroke-dasharray={solid ? undefined : '0.5 6'}
  />
  <path d={arrow.head} fill="var(--{tone})" stroke="var(--{tone})" />
</g>
