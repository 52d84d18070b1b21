<script lang="ts">
  import { COURSE_PARTS, partOf } from '../../../content/course/order';
  import { foreign } from '../../../i18n/format';
  import { chosen } from '../../../i18n/messages';
  import { contentsPath } from '../../../input/article-path';
  import type { LibraryEntry } from '../../../worker/protocol/library';
  import { contentTitle } from '../../ui/routes/content-pages';
  import { CLUSTER_SANDBOX_HASH } from '../../ui/routes/route';
  import LessonPicture from './LessonPicture.svelte';
  import { startHash } from './entries.svelte';
  import { courseParts } from './messages/course-parts';
  import type { LessonProgress } from './progress.svelte';
  import ProgressMark from './ProgressMark.svelte';
  import { library as t } from './messages/library';

  interface Props {
    readonly lessons: readonly LibraryEntry[];
    readonly progress: LessonProgress;
  }
  const { lessons, progress }: Props = $props();
  const minutes = $derived(lessons.reduce((sum, lesson) => sum + lesson.minutes, 0));
</script>

<section class="stack" aria-labelledby="course" data-testid="course">
  <div class="inline spread">
    <h2 id="course" tabindex="-1">{t().courseHeading}</h2>
    <a href="./{contentsPath(chosen().language)}">{t().articles}</a>
  </div>
  <p class="muted">{t().courseLength(lessons.length, minutes)} · {t().courseDescription}</p>
  {#each COURSE_PARTS as { number, subject, recap } (number)}
    <div class="inline loose">
      <h3>{courseParts()[subject]}</h3>
      {#if number === 2}<a href={CLUSTER_SANDBOX_HASH}>{t().clusterLink}</a>{/if}
      <a href={recap}>{contentTitle('recap')}</a>
    </div>
    <ol class="cards">
      {#each lessons.filter(({ id }) => partOf(id)?.number === number) as lesson (lesson.id)}
        <li>
          <a class="card" href={startHash(lesson)} title={lesson.summary} data-scenario={lesson.id}>
            <LessonPicture scenarioId={lesson.id} />
            <small>{lesson.number}</small>
            <b lang={foreign(lesson.language)}>{lesson.title}</b>
            <ProgressMark progress={progress.progressOf(lesson.id)} />
          </a>
        </li>{/each}
    </ol>{/each}
</section>

<style>
  h3 {
    flex: 1 0 auto;
    max-width: 100%;
  }
  ol {
    --card-width: min(200px, 45%);
    margin-bottom: var(--space-3);
  }
  .card {
    display: grid;
    grid-template: auto 1fr / auto 1fr auto;
    align-items: center;
    gap: var(--space-2);
    height: 100%;
    padding: var(--space-2);
    font-size: var(--text-s);
    line-height: 1.2;
    overflow-wrap: anywhere;
  }
</style>
