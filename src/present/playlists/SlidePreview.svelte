<script lang="ts">
  import { slideOf, type PlaylistSlide } from '#lessons/playlist';
  import Miniature from '../Miniature.svelte';
  import TextSlide from '../TextSlide.svelte';

  /** A slide as the audience will see it. Make it `inert` where it repeats the fields beside it. */
  const { slide, inert = false }: { slide: PlaylistSlide; inert?: boolean } = $props();
</script>

<div class="preview card flush" {inert} data-testid="slide-preview">
  <Miniature isSlide><TextSlide slide={slideOf(slide)} tag="h2" /></Miniature>
</div>

<style>
  .preview {
    max-width: 420px;
  }
</style>
