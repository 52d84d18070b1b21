<script lang="ts">
  import type { ExplainedEvent } from '../explain/explanation';
  import { number } from '../../../i18n/format';
  import LessonLink from './LessonLink.svelte';
  import { incidentPage as t } from './messages/incident-page';
  import SourceLines from './SourceLines.svelte';

  /** The causes that fit an event, its lesson, and the lines that it came from. */
  const { event, hasLines }: { event: ExplainedEvent; hasLines: boolean } = $props();
  const { causes, lesson, lines, lineCount } = $derived(event);

  /** Further lines are one click away. */
  const LINES_OPEN = 2;
</script>

<div class="evidence" data-testid="event-evidence">
  {#if causes !== undefined}
    <div>
      <h3>{t().causesTitle}</h3>
      <ul>
        {#each causes.candidates as cause (cause)}<li>{cause}</li>{/each}
      </ul>
      <p><strong>{t().checkTitle}</strong> {causes.check}</p>
    </div>
  {/if}
  {#if lesson !== null}<p><LessonLink {lesson} /></p>{/if}
  {#if hasLines}
    <SourceLines lines={lines.slice(0, LINES_OPEN)} />
    {#if lineCount > LINES_OPEN}
      <details>
        <summary>{t().moreLines(number(lineCount - LINES_OPEN), lineCount - LINES_OPEN)}</summary>
        <SourceLines lines={lines.slice(LINES_OPEN)} />
        {#if lineCount > lines.length}<p>
            {t().linesNotListed(number(lineCount - lines.length))}
          </p>{/if}
      </details>
    {/if}
  {/if}
</div>

<style>
  .evidence {
    font-size: var(--text-s);
    display: grid;
    grid-template-columns: 100%;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  h3,
  p {
    margin: 0;
  }
  h3,
  strong {
    font-size: inherit;
    font-weight: 600;
  }
  ul {
    margin: 2px 0 6px;
    padding-left: 20px;
  }
  summary {
    color: var(--ink2);
    font-size: var(--text-xs);
    padding: 3px 0;
    cursor: pointer;
  }
  details > :global(:not(summary)) {
    margin-top: var(--space-2);
  }
</style>
