<script lang="ts">
  import type { PlaylistSlide } from '../lessons/playlist';
  import TextSlide from '../present/TextSlide.svelte';

  /** A slide that fills a video frame of this size in px. */
  const { slide, width, height }: { slide: PlaylistSlide; width: number; height: number } =
    $props();
  const unit = $derived(Math.min(Math.max(width, height) / 1280, Math.min(width, height) / 720));
</script>

<div style:--u="{unit}px" style:width="{width}px" style:height="{height}px">
  <TextSlide {slide} tag="h1" />
</div>

<style>
  div {
    overflow: hidden;
    font-family: var(--sans);
  }
</style>
