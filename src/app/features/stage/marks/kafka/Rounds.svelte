<svelte:options namespace="svg" />

<script lang="ts">
  import type { AppliedRound } from '../../layout/kafka/stack';

  const { rounds, scale }: { rounds: readonly AppliedRound[]; scale: number } = $props();
</script>

{#each rounds as round (round.key)}
  <circle
    cx={round.x}
    cy={round.y}
    r={round.r}
    fill="var(--surface)"
    stroke="var({round.stale ? '--bad' : '--ink2'})"
    stroke-width={1.4 * scale}
    stroke-dasharray={round.stale ? `${2.5 * scale} ${2 * scale}` : null}
  />
  <text
    x={round.x}
    y={round.y + 4 * scale}
    text-anchor="middle"
    font-size={11 * scale}
    font-weight="700"
    fill="var({round.stale ? '--bad' : '--ink'})">{round.text}</text
  >
{/each}

<style>
  circle,
  text {
    pointer-events: none;
  }
</style>
