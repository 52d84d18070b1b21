<script lang="ts">
  import { tick } from 'svelte';
  import t from '#texts/cluster-report';
  import type { StoryEvent } from '../../cluster/story/story';
  import { spansDays } from '../../cluster/story/item';
  import type { Incident } from '../incident.svelte';
  import StoryItem from './StoryItem.svelte';

  const { episodes, incident }: { episodes: readonly StoryEvent[]; incident: Incident } = $props();
  const { choices } = $derived(incident);
  const showsDates = $derived(spansDays(episodes));
  let list = $state<HTMLElement>();

  /** The button disappears, so the focus moves to the first event that it stood for. */
  async function showFrom(first: number): Promise<void> {
    choices.showsAllEpisodes = true;
    await tick();
    const index = episodes.findIndex(({ position }) => position >= first);
    list?.querySelectorAll('summary')[index]?.focus();
  }
</script>

<ol class="stack" data-testid="episodes" bind:this={list}>
  {#each episodes as item (item.position)}
    {#if item.omittedBefore > 0}
      <li>
        <button
          type="button"
          disabled={choices.showsAllEpisodes}
          onclick={() => void showFrom(item.position - item.omittedBefore)}
        >
          … {t().omittedEpisodes(item.omittedBefore)}
        </button>
      </li>
    {/if}
    <StoryItem {item} {incident} position={item.position} {showsDates} />
  {/each}
</ol>
