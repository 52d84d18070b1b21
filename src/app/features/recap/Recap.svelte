<script lang="ts">
  import { COURSE } from '../../../content/course/order';
  import { getRunContext } from '../../run/context';
  import { contentTitle } from '../../ui/routes/content-pages';
  import { libraryEntries, startHash } from '../library/entries.svelte';
  import type { LessonProgress } from '../library/progress.svelte';
  import LessonTakeaways from './LessonTakeaways.svelte';
  import { recap as t } from './messages/recap';
  import NextSteps from './NextSteps.svelte';
  import WrongPredictions from './WrongPredictions.svelte';

  /** The end of the course. It can be opened at any time, so it claims only what the user has done. */
  const { progress }: { progress: LessonProgress } = $props();
  const lessons = libraryEntries(getRunContext().session, COURSE);
  const unfinished = $derived(COURSE.filter((id) => progress.progressOf(id) !== 'finished'));
  const next = $derived(unfinished[0]);
  const solved = $derived(COURSE.filter((id) => progress.hasSolvedChallenge(id)).length);
</script>

<h1 tabindex="-1" {@attach lessons.load}>{contentTitle('recap')}</h1>
<p class="summary">
  {t().summary(COURSE.length - unfinished.length, solved, COURSE.length)}
  {#if next !== undefined}
    <a href={startHash({ modelId: 'kafka', id: next })}>
      {t().goToLesson(COURSE.indexOf(next) + 1)}
    </a>
  {/if}
</p>
{#if lessons.value !== null}
  <div class="columns">
    <section>
      <h2>{t().lessonsHeading}</h2>
      <LessonTakeaways lessons={lessons.value} {progress} />
    </section>
    <div>
      <section>
        <h2>{t().predictionsHeading}</h2>
        <WrongPredictions lessons={lessons.value} />
      </section>
      <section>
        <h2>{t().nextHeading}</h2>
        <NextSteps />
      </section>
    </div>
  </div>
{/if}

<style>
  h1 {
    margin: 0;
    font-size: 28px;
    letter-spacing: -0.01em;
  }
  .summary {
    margin: 6px 0 0;
    font-size: 17px;
  }
  a {
    color: var(--accent);
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 0 32px;
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 22px 0 8px;
    font-size: 20px;
  }
  @media (width < 900px) {
    .columns {
      grid-template-columns: 100%;
    }
  }
</style>
