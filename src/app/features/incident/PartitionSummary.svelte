<script lang="ts">
  import { besideDoubts } from '../../../evidence/explain/doubts';
  import type { Finding } from '../../../evidence/explain/explanation';
  import type { RestartAdvice as Advice } from '../../../evidence/explain/restart';
  import Findings from './Findings.svelte';
  import type { Incident } from './incident.svelte';
  import InputDoubts from './InputDoubts.svelte';
  import { incidentPage as t } from './messages/incident-page';
  import RestartAdvice from './RestartAdvice.svelte';

  const {
    summary,
    advice,
    incident,
  }: { summary: readonly Finding[]; advice: Advice | null; incident: Incident } = $props();
</script>

<div>
  <Findings findings={besideDoubts(summary, advice?.doubts)} />
  {#if advice !== null}
    <h2>{t().restartTitle}</h2>
    <RestartAdvice {advice} {incident} />
  {:else if incident.origin === 'own' && incident.partitions.ids.length === 1}
    <InputDoubts {advice} {incident} />
  {/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
  }
  h2 {
    margin: 6px 0 0;
    font-size: 16px;
  }
</style>
