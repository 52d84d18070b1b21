<script lang="ts">
  import type { Player } from '../../run/player.svelte';
  import t from '#texts/timeline';

  const { player }: { player: Player } = $props();
  const playLabel = $derived(player.playing ? t().pauseButton : t().playButton);
</script>

<button type="button" class="play" aria-label={playLabel} title={playLabel} onclick={player.toggle}>
  <svg viewBox="-10 -10 20 20" aria-hidden="true">
    <path d={player.playing ? 'M-5,-6H-2V6H-5ZM2,-6H5V6H2Z' : 'M-4,-6.5L7,0L-4,6.5Z'} />
  </svg>
</button>

<style>
  .play {
    flex: none;
    display: grid;
    place-items: center;
    padding: 0;
    width: 46px;
    height: 46px;
    border: 0;
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
    fill: currentColor;
  }
  .play:hover {
    box-shadow: 0 0 0 4px var(--accent-bg);
  }
  svg {
    width: 24px;
    height: 24px;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linejoin: round;
  }
</style>
