<script lang="ts">
  import type { Onboarding } from '../features/tour/onboarding.svelte';
  import { getRunContext } from '../run/context';
  import { getUiContext } from '../ui/context';
  import { tools } from './chunks';

  /** The strip below the stage. It offers commands, or ways to start on a first visit. */
  const { onboarding }: { onboarding: Onboarding } = $props();
  const { session, player } = getRunContext();
  const { dialogs } = getUiContext();
  const { run } = $derived(session);
</script>

<div class="strip" class:first={onboarding.firstVisit}>
  {#if run !== null && tools.module !== null}
    {#if onboarding.firstVisit}
      <tools.module.FirstVisit
        beats={run.beats.length}
        frames={run.frames}
        ontour={onboarding.startTour}
        onplay={() => {
          player.end('start');
          player.toggle();
        }}
      />
    {:else}
      <tools.module.BranchNotice />
      <tools.module.SandboxBar {run} />
    {/if}
    <tools.module.ActionMenu />
  {/if}
</div>

<style>
  .strip {
    /* Isolated, so that it is not repainted with every frame. */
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
