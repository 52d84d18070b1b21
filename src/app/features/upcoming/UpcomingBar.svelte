<script lang="ts">
  import { getRunContext } from '../../run/context';
  import NextLine from './NextLine.svelte';

  /** Beside the clock: what happens next, unless it is to be predicted. */
  const { session, predictions } = getRunContext();
</script>

{#if session.moment !== null && predictions.blankAfter === null}
  <NextLine view={session.moment.frame.view} />
{/if}
