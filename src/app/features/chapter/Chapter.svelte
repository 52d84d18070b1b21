<script lang="ts">
  import { CHAPTER_LESSONS, EXPERIMENT, OBJECTIVES } from '../../../content/chapter';
  import { StepCode } from '../../drawing';
  import { getRunContext } from '../../run/context';
  import { getUiContext } from '../../ui/context';
  import { contentTitle } from '../../ui/routes/content-pages';
  import { libraryEntries, requestLocalized, startHash } from '../library/entries.svelte';
  import type { LessonProgress } from '../library/progress.svelte';
  import ScenarioList from '../library/ScenarioList.svelte';
  import Objective from './Objective.svelte';
  import { chapter as t } from './messages/chapter';

  /** The companion to chapter 6 of the MiniKafka book. */
  const { progress }: { progress: LessonProgress } = $props();
  const { session } = getRunContext();
  const { dialogs } = getUiContext();

  const entries = libraryEntries(session, null);
  const scenarios = $derived(
    (entries.value ?? []).filter(
      ({ group, id }) =>
        group === 'minikafka' && !CHAPTER_LESSONS.some((lesson) => lesson.id === id),
    ),
  );
  const experiment = requestLocalized(session, () =>
    session.request({ type: 'lessonPicture', scenarioId: EXPERIMENT.id }),
  );
</script>

<article {@attach entries.load} {@attach experiment.load}>
  <h1 tabindex="-1">{contentTitle('chapter')}</h1>
  <p class="lead">{t().whatItIs}</p>
  <p>{t().notKafka} <a href="#/">{t().courseLink}</a></p>

  <h2>{t().objectivesHeading}</h2>
  <ol class="objectives" data-testid="objectives">
    {#each OBJECTIVES as { id }, index (id)}<li>
        <Objective {id} name="{index + 1}. {t()[id]}" {progress} />
      </li>{/each}
  </ol>

  <h2>{t().experimentHeading}</h2>
  <p>{t().experimentSetup}</p>
  <ol class="steps">
    {#each experiment.value?.steps ?? [] as { label, name, code } (label)}
      <li>
        <a href="#/minikafka/{EXPERIMENT.id}/{label}">
          {name}
        </a>{#if code !== undefined}<StepCode {...code} />{/if}
      </li>
    {/each}
  </ol>
  <a class="primary" href={startHash({ modelId: 'minikafka', id: EXPERIMENT.id })}>
    {t().runExperiment}
  </a>

  <h2>{t().exercisesHeading}</h2>
  <p>{t().exercisesIntro}</p>
  <ol class="exercises" data-testid="exercises">
    {#each session.catalogue?.exercises ?? [] as { id, number, title, task, solvedBy } (id)}
      <li>
        <button
          type="button"
          onclick={() => {
            dialogs.open({ kind: 'exercise', exerciseId: id });
          }}
        >
          <span class:solved={solvedBy !== null}>
            {solvedBy === null ? t().exerciseOpen(number) : t().exerciseSolved(number)}
          </span>
          <b>{title}</b>
          <span>{task}</span>
        </button>
      </li>
    {/each}
  </ol>

  <h2>{t().differencesHeading}</h2>
  <p>{t().differencesIntro} <a href="#/versus">{t().versusLink}</a></p>

  <h2>{t().scenariosHeading}</h2>
  <div class="card"><ScenarioList entries={scenarios} {progress} /></div>
</article>

<style>
  article {
    max-width: 920px;
    margin-inline: auto;
  }
  h1 {
    margin: 0;
    font-size: var(--heading-l);
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  h2 {
    margin: 32px 0 0;
    font-size: var(--heading-s);
  }
  p {
    margin: var(--space-2) 0;
    line-height: 1.5;
  }
  .lead {
    color: var(--ink2);
    font-size: var(--text-l);
  }
  a {
    color: var(--accent);
  }
  .steps {
    margin: 0 0 14px;
    padding-left: var(--space-5);
    overflow-wrap: anywhere;
  }
  .steps a {
    display: block;
    padding-top: var(--space-2);
  }
  .primary {
    display: inline-block;
    padding: 11px 22px;
    border: 1px solid var(--accent);
    border-radius: var(--radius-m);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
    text-decoration: none;
    forced-color-adjust: none;
  }
  .objectives,
  .exercises {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
    margin: 10px 0 0;
    padding: 0;
    list-style: none;
  }
  button {
    display: grid;
    align-content: start;
    gap: 3px;
    width: 100%;
    height: 100%;
    padding: var(--space-3) 14px;
    border-radius: var(--radius-l);
    font-size: var(--text-m);
    text-align: left;
    overflow-wrap: anywhere;
  }
  button span {
    color: var(--ink2);
    font-size: var(--text-s);
  }
  button .solved {
    color: var(--ok);
    font-weight: 600;
  }
  .card {
    margin-top: 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    overflow: clip;
  }
</style>
