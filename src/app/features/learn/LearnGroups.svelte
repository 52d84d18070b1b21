<script lang="ts" module>
  import { SvelteMap } from 'svelte/reactivity';

  /** The chapters that the user has opened or closed, by their first scenario. It outlives the page, for Back. */
  const toggled = new SvelteMap<string, boolean>();
</script>

<script lang="ts">
  import type { LearnEntry, LearnGroup } from '#worker/protocol/learn';
  import { getRunContext } from '../../run/context';
  import t from '#texts/learn';
  import type { LessonProgress } from './progress.svelte';
  import ScenarioList from './ScenarioList.svelte';

  /** The scenarios outside the course, by group and chapter. Only the chapter of the open run starts expanded. */
  const { entries, progress }: { entries: readonly LearnEntry[]; progress: LessonProgress } =
    $props();
  const { session } = getRunContext();
  const GROUPS: readonly LearnGroup[] = ['kafka', 'minikafka', 'history'];

  function chaptersOf(group: LearnGroup) {
    const members = entries.filter((entry) => entry.group === group);
    return members
      .filter((entry, at) => entry.chapter !== members[at - 1]?.chapter)
      .map(({ id, chapter }) => ({
        key: id,
        title: chapter,
        scenarios: members.filter((entry) => entry.chapter === chapter),
      }));
  }

  function countOf(scenarios: readonly LearnEntry[]): string {
    const finished = scenarios.filter(({ id }) => progress.progressOf(id) === 'finished').length;
    return finished === 0
      ? t().scenarioCount(scenarios.length)
      : t().finishedCount(finished, scenarios.length);
  }
</script>

<section class="flow" aria-labelledby="scenarios">
  <h2 id="scenarios" tabindex="-1">{t().furtherHeading}</h2>
  {#each GROUPS as group (group)}
    <h3>{t()[`${group}Heading`]}</h3>
    <p class="muted">{t()[`${group}Description`]}</p>
    <div class="card flush divided">
      {#each chaptersOf(group) as { key, title, scenarios } (key)}
        <details
          bind:open={
            () => toggled.get(key) ?? scenarios.some(({ id }) => id === session.run?.scenarioId),
            (isOpen: boolean) => {
              if (isOpen || toggled.has(key)) toggled.set(key, isOpen);
            }
          }
        >
          <summary>{title} <small>{countOf(scenarios)}</small></summary>
          <ScenarioList entries={scenarios} {progress} />
        </details>
      {/each}
    </div>
  {/each}
</section>

<style>
  summary {
    padding: var(--space-3) var(--space-4);
    font-weight: 600;
    outline-offset: -2px;
  }
  small {
    float: right;
    font-weight: 400;
  }
</style>
