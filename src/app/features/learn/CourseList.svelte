<script lang="ts">
  import { COURSE_PARTS, partOf } from '#content/course/order';
  import { foreign } from '#i18n/format';
  import { chosen } from '#i18n/texts';
  import { contentsPath } from '#input/article-path';
  import type { LearnEntry } from '#worker/protocol/learn';
  import { contentTitle } from '../../ui/routes/content-pages';
  import { CLUSTER_SANDBOX_HASH } from '../../ui/routes/route';
  import { startHash } from './entries.svelte';
  import courseParts from '#texts/course-parts';
  import type { LessonProgress } from './progress.svelte';
  import ProgressMark from './ProgressMark.svelte';
  import t from '#texts/learn';

  interface Props {
    readonly lessons: readonly LearnEntry[];
    /** The id of the first lesson that is not finished. */
    readonly next: string | undefined;
    readonly progress: LessonProgress;
  }
  const { lessons, next, progress }: Props = $props();
  const minutes = $derived(lessons.reduce((sum, lesson) => sum + lesson.minutes, 0));
</script>

<section class="stack" aria-labelledby="course" data-testid="course">
  <div class="inline spread">
    <h2 id="course" tabindex="-1">{t().courseHeading}</h2>
    <a href="./{contentsPath(chosen().language)}">{t().articles}</a>
  </div>
  <p class="muted">{t().courseLength(lessons.length, minutes)} · {t().courseDescription}</p>
  <div class="cards">
    {#each COURSE_PARTS as { number, subject, recap } (number)}
      <div class="card flush divided">
        <h3>{courseParts()[subject]}</h3>
        <ol class="bare">
          {#each lessons.filter(({ id }) => partOf(id)?.number === number) as lesson (lesson.id)}
            <li>
              <a
                class="item"
                href={startHash(lesson)}
                title={lesson.summary}
                aria-current={lesson.id === next ? 'step' : undefined}
                data-scenario={lesson.id}
              >
                <span class="number">{lesson.number}</span>
                <b lang={foreign(lesson.language)}>{lesson.title}</b>
                <ProgressMark progress={progress.progressOf(lesson.id)} />
                <small>{t().minutes(lesson.minutes)}</small>
              </a>
            </li>
          {/each}
        </ol>
        <p class="inline spread">
          <a href={recap}>{contentTitle('recap')}</a>
          {#if subject === 'cluster'}<a href={CLUSTER_SANDBOX_HASH}>{t().clusterLink}</a>{/if}
        </p>
      </div>
    {/each}
  </div>
</section>

<style>
  .cards {
    --card-width: max(300px, 40%);
  }
  .card {
    display: grid;
    grid-template-rows: auto 1fr auto;
  }
  .card > :not(ol) {
    padding: var(--space-3) var(--space-4);
  }
  .item {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: 6px var(--space-4);
  }
  b {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .number {
    width: 2em;
    border-radius: 50%;
    background: var(--accent-bg);
    color: var(--accent);
    font: 600 var(--text-s) / 2 var(--sans);
    text-align: center;
  }
  [aria-current] .number {
    background: var(--accent);
    color: var(--on-accent);
  }
</style>
