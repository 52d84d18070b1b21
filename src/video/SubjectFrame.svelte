<script lang="ts">
  import ComparisonSlide from '#app/features/compare/ComparisonSlide.svelte';
  import { freeSize, paddingOf, stageArea } from './layout/stage-area';
  import type { FrameContent } from './subject';
  import VideoFrame from './VideoFrame.svelte';

  /** One video frame of any subject. */
  const { content }: { content: FrameContent } = $props();
  const { run, moment, playing, charted, compared, shown, scenario, width, height, shows } =
    $derived(content);
  const showsTitle = $derived(shown.words.kind === 'title' || shown.words.kind === 'thumbnail');
</script>

{#if compared === undefined || shown.words.kind === 'card'}
  <VideoFrame
    run={run ?? null}
    moment={moment ?? null}
    {playing}
    {charted}
    {shown}
    {scenario}
    {width}
    {height}
    {shows}
  />
{:else}
  <div style:padding={paddingOf(stageArea(content, null))}>
    <ComparisonSlide {...compared} {showsTitle} {...freeSize(content)} />
  </div>
{/if}
