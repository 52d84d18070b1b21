<script lang="ts">
  import type { Snippet } from 'svelte';
  import { COURSE_PARTS, partOf } from '../../../content/course/order';
  import { foreign } from '../../../i18n/format';
  import { chosen } from '../../../i18n/messages';
  import { contentsPath } from '../../../input/article-path';
  import type { LibraryEntry } from '../../../worker/protocol/library';
  import { CLUSTER_SANDBOX_HASH } from '../../ui/routes/route';
  import { startHash } from '../library/entries.svelte';
  import { courseParts } from '../library/messages/course-parts';
  import type { LessonProgress } from '../library/progress.svelte';
  import ProgressMark from '../library/ProgressMark.svelte';
  import { home as t } from './messages/home';

  interface Props {
    readonly lessons: readonly LibraryEntry[];
    readonly progress?: LessonProgress;
    readonly picture?: Snippet<[scenarioId: string]>;
  }
  const { lessons, progress, picture }: Props = $props();
  const minutes = $derived(lessons.reduce((sum, lesson) => sum + lesson.minutes, 0));
</script>

<section aria-labelledby="course-heading">
  <div class="heading">
    <h2 id="course-heading">{t().courseHeading}</h2>
    <p>{lessons.length === 0 ? '' : t().courseLength(lessons.length, minutes)}</p>
    <a href="./{contentsPath(chosen().language)}">
      {t().readAsBook} <span aria-hidden="true">›</span>
    </a>
    <a href="#/library">{t().allScenarios} <span aria-hidden="true">›</span></a>
  </div>
  <div data-testid="course">
    {#each COURSE_PARTS as { number, subject } (number)}
      <div class="part-heading">
        <h3>{courseParts()[subject]}</h3>
        {#if number === 2}<a href={CLUSTER_SANDBOX_HASH}>{t().clusterLink}</a>{/if}
      </div>
      <ol class:pictured={picture !== undefined}>
        {#each lessons.filter(({ id }) => partOf(id)?.number === number) as lesson (lesson.id)}
          <li>
            <a href={startHash(lesson)} title={lesson.summary}>
              {@render picture?.(lesson.id)}
              <span class="number">{lesson.number}</span>
              <b lang={foreign(lesson.language)}>{lesson.title}</b>
              <ProgressMark progress={progress?.progressOf(lesson.id) ?? 'new'} />
            </a>
          </li>
        {/each}
      </ol>
    {/each}
  </div>
</section>

<style>
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
  }
  h2 {
    margin: 0;
    font-size: var(--heading-m);
  }
  .part-heading {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-3);
    margin: var(--space-1) 0 var(--space-2);
    font-size: var(--text-s);
  }
  .part-heading a {
    margin-block: -2px;
    color: var(--accent);
    line-height: 24px;
  }
  h3 {
    margin: 0;
    color: var(--ink2);
    font-size: inherit;
    font-weight: 600;
  }
  p {
    flex: 1 0 auto;
    margin: 0;
    color: var(--ink2);
  }
  .heading a {
    padding-block: 2px;
    color: var(--accent);
    font-weight: 600;
    text-decoration: none;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(230px, 45%), 1fr));
    gap: var(--space-3);
    margin: 0 0 var(--space-5);
    padding: 0;
    list-style: none;
  }
  /* Keeps what follows off the first screen until the lessons arrive. */
  .pictured {
    min-height: 380px;
  }
  ol:not(.pictured) a {
    grid-template-rows: minmax(44px, auto);
    padding-bottom: 6px;
  }
  li a {
    display: grid;
    grid-template: auto 1fr / auto 1fr auto;
    align-items: center;
    gap: var(--space-2);
    height: 100%;
    padding: 6px var(--space-2) 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
    color: var(--ink);
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  li a:hover {
    border-color: var(--accent);
  }
  .number {
    min-width: 16px;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  b {
    line-height: 1.2;
    font-size: var(--text-s);
    font-weight: 600;
  }
</style>
