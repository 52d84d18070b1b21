<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import ComparisonSlide from '../app/features/compare/ComparisonSlide.svelte';
  import type { Caption } from './layout/script';
  import VideoCard from './VideoCard.svelte';

  /** One video frame of a comparison. */
  type Props = Omit<ComponentProps<typeof ComparisonSlide>, 'showsTitle'> & {
    readonly words: Caption;
  };
  const { info, moment, words, width, height }: Props = $props();
  const showsTitle = $derived(words.kind === 'title' || words.kind === 'thumbnail');
</script>

{#if words.kind === 'card'}
  <VideoCard slide={words.slide} {width} {height} />
{:else}
  <ComparisonSlide {info} {moment} {showsTitle} {width} {height} />
{/if}
