<script lang="ts">
  import NextLine from './NextLine.svelte';
  import RunUntilButtons from '../sandbox/RunUntilButtons.svelte';
  import { getRunContext } from '../../run/context';

  /** Beside the clock: what happens next, unless it is to be predicted, and at the end of the run how far to let it run. */
  const { width }: { width: number } = $props();
  const { session, commands, predictions } = getRunContext();
  /** Width of the page from which transport, clock and these buttons fit. */
  const ROOM_FOR_BUTTONS = 1_124;
  /** What the list of a run's branches takes of that row. */
  const ROOM_FOR_BRANCHES = 140;
  const hasBranches = $derived((session.run?.family.length ?? 1) > 1);
  const fits = $derived(width >= ROOM_FOR_BUTTONS + (hasBranches ? ROOM_FOR_BRANCHES : 0));
  /** Whoever got to them by keyboard keeps them while the clock runs. */
  let held = $state(false);
</script>

{#if (held || commands.frame >= session.lastFrame) && fits}
  <RunUntilButtons
    onuntil={commands.runUntil}
    onheld={(now: boolean) => {
      held = now;
    }}
  />
{:else if session.throttled.current !== null && predictions.blankAfter === null}
  <NextLine view={session.throttled.current.frame.view} />
{/if}
