<script lang="ts">
  import { isQuestion } from '../../cluster/story/answers';
  import { clusterReport } from '../../cluster/story/messages/cluster-report';
  import type { Story } from '../../cluster/story/story';
  import { timeParts } from '../../explain/time';
  import { paragraph } from '../../../../i18n/words';
  import type { Incident } from '../incident.svelte';
  import LineAnswers from '../LineAnswers.svelte';
  import ToneMark from '../ToneMark.svelte';
  import CauseCard from './CauseCard.svelte';
  import { clusterPage as t } from './messages/cluster-page';
  import SeriesChart from './SeriesChart.svelte';
  import StoryItem from './StoryItem.svelte';

  const { story, incident, isInDoubt }: { story: Story; incident: Incident; isInDoubt: boolean } =
    $props();
  const { episodes, findings, caveats, omittedEpisodes } = $derived(story);
  const { choices } = $derived(incident);
  const isAsked = $derived(isQuestion(incident.cluster));
  const showsDates = $derived(
    new Set(episodes.map(({ time }) => time && timeParts(time).date)).size > 1,
  );
</script>

<div class="stack">
  {#if story.cause !== null}<CauseCard cause={story.cause} />{/if}
  {#if isAsked}<LineAnswers {incident} />{/if}
  {#if story.series.length > 0}<SeriesChart {story} />{/if}
  {#if episodes.length > 0}
    <h2 class="visually-hidden">{clusterReport().episodesTitle}</h2>
    <ol class="stack" data-testid="episodes">
      {#each episodes as item, index (index)}
        <StoryItem {item} {incident} position={index + 1} {showsDates} />
      {/each}
    </ol>
    {#if omittedEpisodes > 0 || choices.showsAllEpisodes}
      <p class="muted">
        {#if omittedEpisodes > 0}{clusterReport().omittedEpisodes(omittedEpisodes)}{/if}
        <button
          type="button"
          onclick={() => (choices.showsAllEpisodes = !choices.showsAllEpisodes)}
        >
          {choices.showsAllEpisodes ? t().fewerEpisodesButton : t().moreEpisodesButton}
        </button>
      </p>
    {/if}
  {/if}
  {#if story.historyCaveats.length > 0}
    <p class="muted"><ToneMark tone="warning" /> {paragraph(story.historyCaveats)}</p>
  {/if}
  <h2 class:visually-hidden={episodes.length === 0}>{clusterReport().findingsTitle}</h2>
  {#if caveats.length > 0}<p class="muted" data-testid="caveats">{paragraph(caveats)}</p>{/if}
  <ul class="stack" data-testid="findings">
    {#each findings as item, index (index)}
      <StoryItem {item} {incident} />
    {:else}
      <li class="card option">
        <ToneMark tone={isInDoubt ? 'neutral' : 'good'} />
        {isInDoubt ? t().nothingSeen : t().nothingWrong}
      </li>
    {/each}
  </ul>
  {#if !isAsked}<LineAnswers {incident} />{/if}
  {#if episodes.length === 0 && incident.origin === 'own'}<p class="muted">{t().noEpisodes}</p>{/if}
</div>
