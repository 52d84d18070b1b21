<svelte:options namespace="svg" />

<script lang="ts">
  import { getStage, Texts } from '#app/drawing/index';
  import type { OffsetBar } from './layout/offsets';
  import t from '#texts/incident-stage';

  const { bars }: { bars: readonly OffsetBar[] } = $props();
  const { id } = getStage();
</script>

{#each bars as { broker, box, committed, texts } (broker)}
  <g data-testid="offsets-{broker}">
    <title>{t().barTooltip}</title>
    <rect
      {...box}
      rx="4"
      fill={committed === null ? 'var(--line)' : `url(#${id}-ink3)`}
      stroke="var(--ink3)"
    />
    {#if committed !== null}<rect {...box} width={committed} rx="4" fill="var(--ink3)" />{/if}
    <Texts {texts} />
  </g>
{/each}
