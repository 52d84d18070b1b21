<script lang="ts">
  import type { PlaylistSlide } from '../../../lessons/playlist';
  import TextSlide from '../present/TextSlide.svelte';

  /** A slide as the audience will see it. Make it `inert` where it repeats the fields beside it. */
  const { slide, inert = false }: { slide: PlaylistSlide; inert?: boolean } = $props();
  let width = $state(0);
</script>

<div class="preview" {inert} bind:clientWidth={width} data-testid="slide-preview">
  {#if width > 0}
    <div class="screen" style:scale={width / 1280}><TextSlide {slide} tag="h2" /></div>
  {/if}
</div>

<style>
  /* Laid out at full size, so that a browser's minimum font size does not change it. */
  .screen {
    --u: 1px;
    position: absolute;
    width: 1280px;
    height: 720px;
    transform-origin: 0 0;
  }
  .preview {
    position: relative;
    width: 100%;
    max-width: 420px;
    aspect-ratio: 16 / 9;
    overflow: hidden;
    border: 1px solid var(--line2);
    border-radius: 7px;
  }
</style>
