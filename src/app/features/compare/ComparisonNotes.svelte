<script lang="ts">
  import { paragraph, series } from '../../../i18n/words';
  import type { ComparisonInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { scenarioLink } from '../reference/scenario-link';
  import { differenceSentence } from './layout/sentence';
  import { compare as t } from './messages/compare';

  /** What is below a comparison: all of its differences, and the sources of one from the KIP page. */
  const { info, onseek }: { info: ComparisonInfo; onseek: (at: number) => void } = $props();
  const { session } = getRunContext();
  const { kip } = $derived(info);
  const scenarioId = $derived(kip?.scenarioId ?? null);
  const story = $derived(
    scenarioId === null ? null : scenarioLink(session.catalogue, { scenarioId, beat: null }),
  );
</script>

<div>
  {#if info.differences.length > 0}
    <details data-testid="difference-list">
      <summary>{t().differenceList(info.differences.length)}</summary>
      <ol>
        {#each info.differences as { at, differences } (at)}
          <li>
            <button
              type="button"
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
    <p>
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
    padding: 10px var(--space-4) var(--space-5);
  }
  summary {
    align-content: center;
    padding-block: var(--space-1);
    cursor: pointer;
    font-weight: 600;
  }
  ol {
    margin: var(--space-1) 0;
  }
  button {
    border-color: transparent;
    background: none;
    font-size: var(--text-s);
    text-align: left;
    vertical-align: baseline;
    overflow-wrap: anywhere;
  }
  p {
    margin: var(--space-2) 0 0;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  a {
    color: var(--accent);
  }
  code {
    font: var(--text-xs) var(--mono);
    overflow-wrap: anywhere;
  }
</style>
