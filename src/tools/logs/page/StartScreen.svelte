<script lang="ts">
  import { storyOf } from '../cluster/story/story';
  import { contentTitle } from '#app/ui/routes/content-pages';
  import NextStepCard from './cluster/NextStepCard.svelte';
  import StoryEvents from './cluster/StoryEvents.svelte';
  import type { Incident } from './incident.svelte';
  import LineAnswers from './LineAnswers.svelte';
  import LogInput from './LogInput.svelte';
  import { logs } from './logs.svelte';
  import t from '#texts/log-input';
  import ReadCounts from './ReadCounts.svelte';
  import ReadStatus from './ReadStatus.svelte';
  import UsableOutput from './UsableOutput.svelte';

  /** `incident` is what was read so far, if that names no partition. */
  const { incident }: { incident: Incident | null } = $props();

  const story = $derived(
    incident &&
      storyOf(
        incident.cluster,
        incident.history,
        incident.choices.showsAllEpisodes ? { episodesMax: Infinity } : {},
      ),
  );
</script>

<div class="start stack loose">
  <header class="stack">
    <h1 tabindex="-1">{contentTitle('logs')}</h1>
    <p class="muted">{t().intro}</p>
  </header>
  <ReadStatus />
  {#if incident !== null}
    <LineAnswers {incident} />
    {#if story?.episodes.length}
      <NextStepCard next={story.next} /><StoryEvents episodes={story.episodes} {incident} />
    {/if}
    <div class="callout inline spread">
      <div role="status">{t().noPartitions}<ReadCounts evidence={incident.evidence} /></div>
      <button type="button" onclick={logs.clear}>{t().clearButton}</button>
    </div>
  {/if}
  <LogInput offersExample />
  <UsableOutput open={incident?.evidence.knownLines.length === 0 || logs.unrecognised !== null} />
</div>

<style>
  .start {
    max-width: 920px;
    margin-inline: auto;
  }
</style>
