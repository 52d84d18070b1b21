<script lang="ts">
  import type { RestartAdvice } from '../explain/restart';
  import { LESSONS } from '../explain/lessons';
  import { paragraph } from '../../../i18n/words';
  import type { Incident } from './incident.svelte';
  import InputDoubts from './InputDoubts.svelte';
  import LessonLink from './LessonLink.svelte';
  import { incidentPage as t } from './messages/incident-page';
  import NewestOutput from './NewestOutput.svelte';
  import ToneMark from './ToneMark.svelte';

  const { advice, incident }: { advice: RestartAdvice; incident: Incident } = $props();

  const ROWS_SHOWN = 6;
  let showsAll = $state(false);
</script>

{#if incident.origin === 'own'}<NewestOutput rivals={advice.rivals} />{/if}
<ul data-testid="restart-advice">
  {#each showsAll ? advice.rows : advice.rows.slice(0, ROWS_SHOWN) as { subject, tone, answer, reason } (subject)}
    <li>
      <ToneMark {tone} />
      <span><strong>{t().restartAnswer(subject, answer)}</strong> {reason}</span>
    </li>
  {/each}
</ul>
{#if advice.rows.length > ROWS_SHOWN}
  <button type="button" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
    {t().allBrokersButton}
  </button>
{/if}
<InputDoubts {advice} {incident} />
<p>
  {paragraph(advice.caveats)}
  <LessonLink lesson={LESSONS.restartTooEarly} short />
</p>

<style>
  ul {
    display: grid;
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  strong {
    font-weight: 600;
  }
  button {
    justify-self: start;
  }
  p {
    margin: 0;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
</style>
