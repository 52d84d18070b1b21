<script lang="ts">
  import { storyOf } from '../cluster/story/story';
  import { contentTitle } from '../../../app/ui/routes/content-pages';
  import CauseCard from './cluster/CauseCard.svelte';
  import Findings from './Findings.svelte';
  import type { Incident } from './incident.svelte';
  import LineAnswers from './LineAnswers.svelte';
  import LogInput from './LogInput.svelte';
  import { logs } from './logs.svelte';
  import { logInput as t } from './messages/log-input';
  import ReadCounts from './ReadCounts.svelte';
  import ReadStatus from './ReadStatus.svelte';
  import UsableOutput from './UsableOutput.svelte';

  /** `incident` is what was read so far, if that names no partition. */
  const { incident }: { incident: Incident | null } = $props();

  const story = $derived(incident && storyOf(incident.cluster, incident.history));
  const findings = $derived(
    story?.episodes.map(({ tone, title, lesson }) => ({ tone, text: title, lesson })) ?? [],
  );
</script>

<div class="start">
  <header>
    <h1 tabindex="-1">{contentTitle('logs')}</h1>
    <p>{t().intro}</p>
  </header>
  <ReadStatus />
  {#if incident !== null}
    <LineAnswers {incident} />
    {#if story?.cause}<CauseCard cause={story.cause} />{/if}
    {#if findings.length > (story?.cause ? 1 : 0)}<Findings {findings} />{/if}
    <div class="partial">
      <div role="status">{t().noPartitions}<ReadCounts evidence={incident.evidence} /></div>
      <button type="button" onclick={logs.clear}>{t().clearButton}</button>
    </div>
  {/if}
  <LogInput offersExample />
  <UsableOutput open={incident?.evidence.knownLines.length === 0 || logs.unrecognised !== null} />
</div>

<style>
  .start {
    display: grid;
    grid-template-columns: 100%;
    gap: var(--space-4);
    max-width: 920px;
    margin-inline: auto;
  }
  h1 {
    margin: 0;
    font-size: var(--heading-l);
    letter-spacing: -0.01em;
  }
  p {
    margin: var(--space-1) 0 0;
    color: var(--ink2);
    font-size: var(--text-l);
  }
  .partial {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: var(--space-3);
    padding: 10px 14px;
    border-radius: var(--radius-l);
    background: var(--warn-bg);
  }
  button {
    flex: none;
  }
</style>
