<script lang="ts" module>
  import { SvelteMap } from 'svelte/reactivity';

  /** The chapters that the user has opened or closed, by their first scenario. It outlives the page, for Back. */
  const toggled = new SvelteMap<string, boolean>();
</script>

<script lang="ts">
  import { COURSE_PARTS, partOf } from '../../../content/course/order';
  import type { LibraryEntry, LibraryGroup } from '../../../worker/protocol/library';
  import { getRunContext } from '../../run/context';
  import { courseParts } from './messages/course-parts';
  import { library as t } from './messages/library';
  import type { LessonProgress } from './progress.svelte';
  import ScenarioList from './ScenarioList.svelte';

  /** Every scenario, by group and chapter. Only the course and the chapter of the open run start expanded. */
  const { entries, progress }: { entries: readonly LibraryEntry[]; progress: LessonProgress } =
    $props();
  const { session } = getRunContext();
  const GROUPS: readonly LibraryGroup[] = ['course', 'kafka', 'minikafka', 'history'];
  const exercises = $derived(session.catalogue?.exercises ?? []);

  function chaptersOf(group: LibraryGroup) {
    const members = entries.filter((entry) => entry.group === group);
    return members
      .filter((entry, at) => entry.chapter !== members[at - 1]?.chapter)
      .map(({ id, chapter }) => ({
        key: id,
        title: chapter,
        scenarios: members.filter((entry) => entry.chapter === chapter),
      }));
  }

  function countOf(scenarios: readonly LibraryEntry[]): string {
    const finished = scenarios.filter(({ id }) => progress.progressOf(id) === 'finished').length;
    return finished === 0
      ? t().scenarioCount(scenarios.length)
      : t().finishedCount(finished, scenarios.length);
  }
</script>

{#each GROUPS as group (group)}
  <section aria-labelledby="group-{group}">
    <h2 id="group-{group}">{t()[`${group}Heading`]}</h2>
    <p>
      {t()[`${group}Description`]}
      {#if group === 'minikafka'}
        {@const solved = exercises.filter(({ solvedBy }) => solvedBy !== null).length}
        <a href="#/chapter">{t().chapterLink(solved, exercises.length)}</a>
      {/if}
    </p>
    <div class="card">
      {#each chaptersOf(group) as { key, title, scenarios } (key)}
        {#if group === 'course'}
          {#each COURSE_PARTS as { number, subject } (number)}
            <h3>{courseParts()[subject]}</h3>
            <ScenarioList
              entries={scenarios.filter(({ id }) => partOf(id)?.number === number)}
              {progress}
            />
          {/each}
        {:else}
          <details
            bind:open={
              () => toggled.get(key) ?? scenarios.some(({ id }) => id === session.run?.scenarioId),
              (isOpen: boolean) => {
                if (isOpen || toggled.has(key)) toggled.set(key, isOpen);
              }
            }
          >
            <summary>{title} <span>{countOf(scenarios)}</span></summary>
            <ScenarioList entries={scenarios} {progress} />
          </details>
        {/if}
      {/each}
    </div>
  </section>
{/each}

<style>
  section + section {
    margin-top: 28px;
  }
  h2 {
    margin: 0;
    font-size: var(--heading-s);
  }
  h3 {
    margin: 0;
    padding: var(--space-3) var(--space-4);
    border-bottom: 1px solid var(--line);
    font-size: inherit;
    font-weight: 600;
  }
  h3:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  p {
    margin: 2px 0 10px;
    color: var(--ink2);
  }
  a {
    color: var(--accent);
  }
  .card {
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    overflow: clip;
  }
  details + details {
    border-top: 1px solid var(--line);
  }
  summary {
    padding: var(--space-3) var(--space-4);
    cursor: pointer;
    font-weight: 600;
    outline-offset: -2px;
  }
  summary:hover {
    background: var(--bg);
  }
  [open] summary {
    border-bottom: 1px solid var(--line);
  }
  summary span {
    float: right;
    padding: 2px 0 0 var(--space-2);
    color: var(--ink2);
    font-size: var(--text-xs);
    font-weight: 400;
  }
</style>
