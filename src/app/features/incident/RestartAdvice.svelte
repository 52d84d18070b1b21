<script lang="ts">
  import type { RestartAdvice } from '../../../evidence/explain/restart';
  import { LESSONS } from '../../../evidence/explain/lessons';
  import { paragraph } from '../../../i18n/words';
  import type { Incident } from './incident.svelte';
  import LessonLink from './LessonLink.svelte';
  import { incidentPage as t } from './messages/incident-page';
  import NewestOutput from './NewestOutput.svelte';
  import ToneMark from './ToneMark.svelte';
  import WithCommands from './WithCommands.svelte';

  const { advice, incident }: { advice: RestartAdvice; incident: Incident } = $props();
  const isOwn = $derived(incident.origin === 'own');
  const { doubts, unrecognisedSample } = $derived(incident.evidence);
  const quoted = $derived(
    unrecognisedSample.filter(({ file, line }) =>
      doubts.some(({ position }) => position?.file === file && position.line === line),
    ),
  );

  const ROWS_SHOWN = 6;
  let showsAll = $state(false);
</script>

{#if isOwn}<NewestOutput rivals={advice.rivals} />{/if}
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
{#if advice.doubts.length > 0}
  <div class="doubts" data-testid="restart-doubts">
    <div>{paragraph(advice.doubts)}</div>
    {#each quoted as { text }, index (index)}<blockquote>{text}</blockquote>{/each}
    <div>
      <WithCommands text={paragraph([advice.remedy, ...(isOwn ? [t().startOverHint] : [])])} />
    </div>
  </div>
{/if}
<p>
  <WithCommands text={paragraph(advice.caveats)} />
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
    gap: 8px;
    overflow-wrap: anywhere;
  }
  strong {
    font-weight: 600;
  }
  button {
    margin-top: 8px;
  }
  p {
    margin: 10px 0 0;
    color: var(--ink2);
    font-size: 13px;
  }
  blockquote {
    margin: 0;
    padding-left: 10px;
    border-left: 3px solid var(--warn);
    font: 13px/1.5 var(--mono);
  }
  .doubts {
    display: grid;
    gap: 6px;
    margin-top: 10px;
    padding: 8px 12px;
    border-radius: 10px;
    background: var(--warn-bg);
    color: var(--ink);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
</style>
