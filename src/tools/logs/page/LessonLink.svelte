<script lang="ts">
  import { lessonHash, type Lesson } from '../explain/lessons';
  import { getRunContext } from '#app/run/context';
  import t from '#texts/incident-page';

  /** With `short`, only the tooltip names the lesson. */
  const { lesson, short = false }: { lesson: Lesson; short?: boolean } = $props();
  const { session } = getRunContext();

  const title = $derived(
    session.catalogue?.chapters
      .flatMap(({ scenarios }) => scenarios)
      .find(({ id }) => id === lesson.id)?.title,
  );
  const full = $derived(title === undefined ? t().lessonLink : t().namedLessonLink(title));
</script>

<a href={lessonHash(lesson)} class={{ short }} title={short ? full : undefined}>
  {short ? t().lessonLink : full}
</a>

<style>
  .short {
    font-size: var(--text-xs);
    white-space: nowrap;
  }
</style>
