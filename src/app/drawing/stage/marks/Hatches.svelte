<svelte:options namespace="svg" />

<script lang="ts">
  import { getStage } from './context';
  import { EPOCH_HUES } from '../../../ui/layout/epoch-look';

  const { id } = getStage();
</script>

{#each EPOCH_HUES as hue (hue)}
  <pattern
    id="{id}-{hue}"
    width="8"
    height="8"
    patternUnits="userSpaceOnUse"
    patternTransform="rotate(45)"
  >
    <rect width="8" height="8" fill="var(--card)" />
    <rect width="2.5" height="8" fill="var(--hatch, var(--{hue}))" opacity="0.28" />
  </pattern>
{/each}
