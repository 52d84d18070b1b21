<script lang="ts">
  import { paragraph, series } from '#base/i18n/words';
  import type { ComparisonInfo } from '#analysis/reports/index';
  import { getRunContext } from '../../run/context';
  import { scenarioLink } from '../../learn/reference/scenario-link';
  import { differenceSentence } from './layout/sentence';
  import t from '#texts/compare';

  /** What is below a comparison: its whole verdict, all of its differences, and the sources of one from the KIP page. */
  const { info, onseek }: { info: ComparisonInfo; onseek: (at: number) => void } = $props();
  const { session } = getRunContext();
  const { kip, verdict } = $derived(info);
  const scenarioId = $derived(kip?.scenarioId ?? null);
  const story = $derived(
    scenarioId === null ? null : scenarioLink(session.catalogue, { scenarioId, label: null }),
  );
</script>

<div class="flow">
  {#if verdict !== null && (verdict.harm.length > 1 || verdict.price.length > 1)}
    <p data-testid="whole-verdict">{paragraph([...verdict.harm, ...verdict.price])}</p>
  {/if}
  {#if info.keptSettings !== null}<p>{info.keptSettings}</p>{/if}
  {#if info.differences.length > 0}
    <details data-testid="difference-list">
      <summary>{t().differenceList(info.differences.length)}</summary>
      <ol>
        {#each info.differences as { at, differences } (at)}
          <li>
            <button
              type="button"
              class="text-button"
              onclick={() => {
                onseek(at);
              }}
            >
              {paragraph(
                differences.map((difference) => differenceSentence(difference, info.sides)),
              )}
            </button>
          </li>
        {/each}
      </ol>
    </details>
  {/if}
  {#if kip !== null}
    <p class="fine">
      {#if story !== null}{t().fullScenarioLabel} <a href={story.href}>{story.text}</a>.{/if}
      {#if kip.recordings.length > 0}
        {t().recordedOnRealClusters} <code>{series(kip.recordings)}</code>.
      {/if}
      {kip.recorded ? t().recordingNote : t().singleRuleNote}
    </p>
  {/if}
</div>

<style>
  div {
    padding: var(--space-2) var(--space-4) var(--space-5);
  }
  button {
    overflow-wrap: anywhere;
  }
</style>
