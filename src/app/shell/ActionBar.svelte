<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import type { RunInfo } from '../../worker/protocol';
  import type { Page } from './page.svelte';
  import FirstVisit from '../features/tour/FirstVisit.svelte';
  import FreePlay from '../features/sandbox/FreePlay.svelte';

  /** Below the stage: what one can do; on a first visit how to begin. */
  const { page, run, phone }: { page: Page; run: RunInfo | null; phone: boolean } = $props();
  const { player, controls } = $derived(page);
</script>

<div class="strip" class:first={controls.firstVisit}>
  {#if run !== null && controls.firstVisit}
    <FirstVisit
        beats={run.beats.length}
        frames={run.frames}
        modelId={run.modelId}
        onmarks={() => {
          controls.overlay = { kind: 'marks' };
        }}
        ontour={() => {
          controls.tour = 0;
        }}
        onplay={() => {
          player.end('start');
          player.toggle();
        }}
      />
  {:else if run !== null}
    <FreePlay {page} {run} {phone} />
  {/if}
</div>

<style>
  .strip {
    /* Painted by itself, and so not again with every frame. */
    isolation: isolate;
    height: 96px;
    padding: 4px 14px 10px;
  }
  @media (width < 1024px) {
    .strip {
      order: 5;
      height: auto;
      padding: 10px 14px 16px;
    }
    /* In view on the first visit, above the transport. */
    .first {
      position: sticky;
      bottom: 61px;
      z-index: 2;
      padding: 6px 14px;
      background: var(--surface);
    }
  }
  /* A tablet: beside the panel. */
  @media (700px <= width < 1024px) {
    .strip {
      flex: 0 0 300px;
      border-top: 1px solid var(--line);
    }
    .first {
      flex-basis: 100%;
    }
  }
</style>
