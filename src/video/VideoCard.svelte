<script lang="ts">
  import { slideOf, type PlaylistSlide } from '#lessons/playlist';
  import TextSlide from '#present/TextSlide.svelte';

  import { paddingOf, stageArea } from './layout/stage-area';

  /** A slide that fills a video frame of this size in px. */
  const { slide, width, height }: { slide: PlaylistSlide; width: number; height: number } =
    $props();
  const area = $derived(stageArea({ width, height }, null));
</script>

<div
  style:padding={paddingOf(area)}
  style:--u="{area.unit}px"
  style:width="{width}px"
  style:height="{height}px"
>
  <TextSlide slide={slideOf(slide)} tag="h1" />
</div>

<style>
  div {
    overflow: hidden;
    background: var(--stage);
    font-family: var(--sans);
  }
</style>
