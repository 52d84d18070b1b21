<script lang="ts">
  import { onDestroy } from 'svelte';
  import { COURSE } from '#content/course/order';
  import { pageLanguage } from '../../ui/language.svelte';
  import { singleFilePath } from '#input/single-file-path';
  import { thisFile } from '#input/this-file';
  import { getRunContext } from '../../run/context';
  import { listingsIn } from '../../run/page-tool';
  import { getUiContext } from '../../ui/context';
  import { contentTitle } from '../../ui/routes/content-pages';
  import SketchCard from '../../ui/SketchCard.svelte';
  import { startEditing, startNewLesson } from '../editor/start-editing';
  import { learnEntries } from '../learn/entries.svelte';
  import MyLessons from '../learn/MyLessons.svelte';
  import { OwnLessonList } from '../learn/own-lessons.svelte';
  import t from '#texts/teach';
  import Showcase from './Showcase.svelte';

  /** `onopen` leaves this page for the open run. */
  const { onopen }: { onopen: () => void } = $props();
  const context = getRunContext();
  const { session } = context;
  const { dialogs } = getUiContext();

  const lessons = learnEntries(session, COURSE);
  const own = new OwnLessonList(context);
  const chosen = $state({
    video: 'follower-leaves-the-isr',
    lesson: 'how-a-record-is-committed',
    embed: 'log-truncation',
  });

  /** Only the last click counts, and none once the user has left the page. */
  let clicks = 0;
  onDestroy(() => (clicks += 1));

  async function begin(use: keyof typeof chosen): Promise<void> {
    const click = (clicks += 1);
    const isOpen = await session.open({ type: 'openScenario', scenarioId: chosen[use], at: 0 });
    if (!isOpen || click !== clicks) return;
    onopen();
    if (use === 'lesson') await startEditing(context);
    else dialogs.open(use === 'video' ? { kind: 'export', format: 'video' } : { kind: 'embed' });
  }
</script>

<h1 tabindex="-1">{contentTitle('teach')}</h1>
<p class="muted">{t().lead}</p>
<ul class="cards" style:--card-width="220px">
  <SketchCard sketch="talk" title={t().talks} summary={t().talksSummary}>
    <a href="#/handout/talk-15">{t().handout}</a>
    <a class="button large primary" href="#/playlists">{t().talksAction}</a>
  </SketchCard>
  {#each ['video', 'lesson', 'embed'] as const as use (use)}
    <SketchCard sketch={use} title={t()[use]} summary={t()[`${use}Summary`]}>
      <select
        aria-label={t().lessonFor(t()[use])}
        value={chosen[use]}
        onchange={({ currentTarget }) => (chosen[use] = currentTarget.value)}
      >
        {#each lessons.value ?? [] as { id, number, title } (id)}
          <option value={id}>{number}. {title}</option>
        {/each}
      </select>
      <button type="button" class="large" onclick={() => begin(use)}>{t()[`${use}Action`]}</button>
      {#if use === 'lesson'}
        <button
          type="button"
          class="large"
          onclick={({ detail }) => detail < 2 && startNewLesson(context)}
        >
          {t().newLesson}
        </button>
      {/if}
    </SketchCard>
  {/each}
  {#each listingsIn('teach') as { href, title, summary, action, related } (href)}
    <SketchCard sketch="tasks" {title} {summary}>
      {#if related !== undefined}<a href={related.href}>{related.title}</a>{/if}
      <a class="button large" {href}>{action ?? title}</a>
    </SketchCard>
  {/each}
</ul>
{#if thisFile === undefined}
  <p>
    {t().singleFile}
    <a href="./{singleFilePath(pageLanguage.current)}" download>{t().singleFileAction}</a>
  </p>
{/if}
<Showcase />
<MyLessons list={own} />
