<script lang="ts">
  import type { Page } from '../../shell/page.svelte';
  import NextLine from './NextLine.svelte';
  import RunUntilButtons from '../sandbox/RunUntilButtons.svelte';

  /** Beside the clock: what happens next, unless it is to be predicted, and at the end of the run how far to let it run. */
  const { page, width }: { page: Page; width: number } = $props();
  const { session } = $derived(page);
  /** Width of the page from which transport, clock and these buttons fit. */
  const ROOM_FOR_BUTTONS = 1_124;
  /** What the list of a run's branches takes of that row. */
  const ROOM_FOR_BRANCHES = 140;
  const hasBranches = $derived((session.run?.family.length ?? 1) > 1);
  const fits = $derived(width >= ROOM_FOR_BUTTONS + (hasBranches ? ROOM_FOR_BRANCHES : 0));
  /** Whoever got to them by keyboard keeps them while the clock runs. */
  let held = $state(false);
</script>

{#if (held || page.commands.frame >= session.lastFrame) && fits}
  <RunUntilButtons
    onuntil={page.commands.runUntil}
    onheld={(now: boolean) => {
      held = now;
    }}
  />
{:else if session.told.current !== null && page.blankAfter === null}
  <NextLine view={session.told.current.frame.view} />
{/if}
