<script lang="ts">
  import { restartPlan } from '../../cluster/restart-plan';
  import { clusterStops as t } from '../../cluster/story/messages/cluster-stops';
  import { describePlan } from '../../cluster/story/plan';
  import { LESSONS } from '../../explain/lessons';
  import type { RestartAdvice } from '../../explain/restart';
  import { brokersNamed, capitalized, paragraph } from '../../../../i18n/words';
  import type { Incident } from '../incident.svelte';
  import InputDoubts from '../InputDoubts.svelte';
  import LessonLink from '../LessonLink.svelte';
  import ToneMark from '../ToneMark.svelte';
  import { clusterPage } from './messages/cluster-page';
  import NextSteps from './NextSteps.svelte';

  const { incident, advice }: { incident: Incident; advice: RestartAdvice | null } = $props();
  const { cluster, choices } = $derived(incident);
  const { summary, startWarnings, batches, between, blocked, warnings, caveats } = $derived(
    describePlan(cluster, restartPlan(cluster, choices.zones), choices.zones),
  );

  const WARNINGS_LISTED = 10;
  let showsAll = $state(false);
</script>

<div class="plan" data-testid="restart-plan">
  <section class="card">
    <h2>{summary}</h2>
    {#if startWarnings.length > 0}<ul>
        <li><ToneMark tone="warning" /> <b>{paragraph(startWarnings)}</b></li>
      </ul>{/if}
    {#if batches.length > 0}
      <p>{paragraph(caveats)}</p>
      <ol>
        {#each batches as { brokers, zone }, index (index)}
          <li>
            <strong>
              {zone === null ? t().batch(index + 1) : t().batchOfZone(index + 1, zone)}
            </strong>
            {capitalized(brokersNamed(brokers))}
          </li>
        {/each}
      </ol>
    {/if}
    {#if blocked.length > 0}
      <h3>{t().blockedTitle}</h3>
      <ul>
        {#each blocked as text (text)}<li><ToneMark tone="bad" /> {text}</li>{/each}
      </ul>
    {/if}
    {#if warnings.length > 0}
      <h3>{t().warningsTitle}</h3>
      <ul>
        {#each showsAll ? warnings : warnings.slice(0, WARNINGS_LISTED) as text, index (index)}
          <li><ToneMark tone="warning" /> {text}</li>
        {/each}
      </ul>
      {#if warnings.length > WARNINGS_LISTED}
        <button type="button" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
          {clusterPage().allWarningsButton(warnings.length)}
        </button>
      {/if}
    {/if}
    <InputDoubts {advice} {incident} />
  </section>
  {#if between !== null}
    <section class="card">
      <h2>{t().betweenTitle}</h2>
      <p>{between.text}</p>
      <NextSteps steps={between.steps} />
      <LessonLink lesson={LESSONS.clusterRestart} />
    </section>
  {/if}
</div>

<style>
  .plan {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 440px), 1fr));
    align-items: start;
    gap: 20px;
  }
  section,
  ol,
  ul {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
  }
  h2,
  h3,
  p,
  ol,
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  h2 {
    font-size: var(--text-l);
  }
  h3 {
    margin-top: 6px;
    font-size: var(--text-m);
  }
  p {
    color: var(--ink2);
    font-size: var(--text-s);
  }
  ol li {
    display: grid;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
  }
  ul li {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
  }
  button {
    justify-self: start;
  }
</style>
