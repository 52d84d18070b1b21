<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { KnownDrill } from './known-drill';
  import type { Diagnosis } from '../drill';
  import type { DrillVerdict } from '../report';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import { defaultMetrics } from './default-metrics';
  import type { DrillRecord } from './drill-record';
  import Investigation from './Investigation.svelte';
  import t from '#texts/drill-reveal';
  import drills from '#texts/drills';
  import Reveal from './Reveal.svelte';

  /** A drill, from the alert to the reveal. Another record needs a new instance. */
  interface Props {
    readonly drill: KnownDrill;
    readonly record: DrillRecord;
    readonly onanswer?: (diagnosis: Diagnosis) => void;
    readonly onverdict?: (isSolved: boolean) => void;
    /** Where to go on after the reveal. */
    readonly children?: Snippet;
  }
  const { drill, record, onanswer, onverdict, children }: Props = $props();
  const metrics = $derived(record.saved.metrics ?? defaultMetrics(drill));

  function answer(): void {
    record.update({ isAnswered: true });
    if (record.diagnosis !== null) onanswer?.(record.diagnosis);
  }

  async function judged({ shortfalls, screen: { wrongRequests } }: DrillVerdict): Promise<void> {
    const { diagnosis, saved, variant } = record;
    if (diagnosis === null) return;
    const isSolved = shortfalls.length === 0;
    record.update({ wrongRequests });
    const finished = { inputs: saved.inputs, diagnosis, variant };
    if (isSolved) record.update({ solution: { ...finished, ...record.counts } });
    else if (!shortfalls.includes('diagnosis')) record.update({ diagnosed: finished });
    await savedWork.settled();
    onverdict?.(isSolved);
  }

  function tryAgain({ currentTarget }: { currentTarget: HTMLElement }): void {
    currentTarget.closest('main')?.querySelector('h1')?.focus();
    record.tryAgain();
  }
</script>

{#if savedWork.isLoading}
  <p role="status">{drills().loading}</p>
{:else if record.diagnosis === null}
  <Investigation {drill} {record} {metrics} onanswer={answer} />
{:else}
  {#key record.variant}
    <Reveal
      {drill}
      attempt={{ ...record.attempt, diagnosis: record.diagnosis }}
      {metrics}
      onverdict={judged}
    >
      <p class="muted">{t().counts(record.counts.attempts, record.counts.hints)}</p>
      {#if record.variesRetries}<p class="muted">{t().retryVaries}</p>{/if}
      <button type="button" onclick={tryAgain}>{t().tryAgain}</button>
      {@render children?.()}
    </Reveal>
  {/key}
{/if}

<style>
  p {
    flex-basis: 100%;
  }
</style>
