<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { Session } from '../../run/session.svelte';
  import { WIDE_FIGURES } from './figure-size';
  import FigureStage from './FigureStage.svelte';

  /** A figure while it plays. */
  const { session }: { session: Session } = $props();
  const { run, moment } = $derived(session);
  const isWide = new MediaQuery(WIDE_FIGURES);
</script>

{#if run !== null && moment !== null}
  <FigureStage {run} {moment} form={isWide.current ? 'wide' : 'narrow'} />
{/if}
