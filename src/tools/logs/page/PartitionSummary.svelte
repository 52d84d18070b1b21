<script lang="ts">
  import { isQuestion } from '../cluster/story/answers';
  import { besideDoubts } from '../explain/doubts';
  import type { Finding } from '../explain/explanation';
  import type { RestartAdvice as Advice } from '../explain/restart';
  import Findings from './Findings.svelte';
  import type { Incident } from './incident.svelte';
  import InputDoubts from './InputDoubts.svelte';
  import LineAnswers from './LineAnswers.svelte';
  import t from '#texts/incident-page';
  import RestartAdvice from './RestartAdvice.svelte';

  const {
    summary,
    advice,
    incident,
  }: { summary: readonly Finding[]; advice: Advice | null; incident: Incident } = $props();
  /** A single partition opens without the cluster's story, which has the answers otherwise. */
  const isAlone = $derived(incident.partitions.ids.length === 1);
  const isAsked = $derived(isQuestion(incident.cluster));
</script>

<div class="stack">
  {#if isAlone && isAsked}<LineAnswers {incident} />{/if}
  <Findings findings={besideDoubts(summary, advice?.doubts)} />
  {#if advice !== null}
    <h2>{t().restartTitle}</h2>
    <RestartAdvice {advice} {incident} />
  {:else if incident.origin === 'own' && isAlone}
    <InputDoubts {advice} {incident} />
  {/if}
  {#if isAlone && !isAsked}<LineAnswers {incident} />{/if}
</div>
