<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../../ui/layout/epoch-look';
  import type { EpochNotch } from '../../layout/kafka/epochs';

  const { notch, scale: k }: { notch: EpochNotch; scale: number } = $props();
</script>

<path
  d="M{notch.x},{notch.y + 1.5 * k}l{-4 * k},{-6.5 * k}h{8 * k}z"
  fill={epochLook(notch.epoch).fill}
  stroke="var(--surface)"
  stroke-width={0.8 * k}
>
  <title>{notch.label}</title>
</path>
