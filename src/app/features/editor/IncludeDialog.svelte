<script lang="ts">
  import { COURSE } from '#content/course/order';
  import { TRY_LABEL } from '#input/try-position';
  import t from '#texts/editor';
  import type { ScenarioSummary } from '#worker/protocol/index';
  import type { Offer } from '#worker/protocol/lessons';
  import { Stage } from '../../drawing';
  import { getRunContext } from '../../run/context';
  import { scenarioOf } from '../../run/scenario-of';
  import Dialog from '../../ui/Dialog.svelte';
  import { requestLocalized } from '../learn/entries.svelte';

  /** Chooses a lesson of the course by its picture, and then the steps that a document includes. */
  const { onadd, onclose }: { onadd: (offer: Offer) => void; onclose: () => void } = $props();
  const { session } = getRunContext();
  const lessons = $derived(COURSE.flatMap((id) => scenarioOf(session.catalogue, id) ?? []));
  const pictures = new Map<string, ReturnType<typeof pictureOf>>(
    COURSE.map((id) => [id, pictureOf(id)]),
  );
  let chosen = $state.raw<ScenarioSummary | null>(null);
  let first = $state(0);
  let last = $state(0);

  function pictureOf(scenarioId: string) {
    return requestLocalized(session, () => session.request({ type: 'lessonPicture', scenarioId }));
  }

  function choose(lesson: ScenarioSummary): void {
    chosen = lesson;
    [first, last] = [1, 2];
  }

  function add({ id, title, steps }: ScenarioSummary): void {
    const [from, to] = [Math.min(first, last), Math.max(first, last)].map((at) => steps[at]?.label);
    const ends = from === to ? [`step: ${from}`] : [`from: ${from}`, `to: ${to}`];
    const text = [`## ${title}`, '', '```include', id, ...ends, '```'].join('\n');
    onclose();
    onadd({ name: title, into: 'next', text });
  }
</script>

{#snippet stepNames({ steps }: ScenarioSummary)}
  {#each steps as { label, name }, at (label)}
    {#if label !== TRY_LABEL}<option value={at}>{at + 1}. {name}</option>{/if}
  {/each}
{/snippet}

<Dialog title={t().includeTitle} isWide={chosen === null} {onclose}>
  {#if chosen === null}
    <div class="cards">
      {#each lessons as lesson (lesson.id)}
        {const frame = $derived(pictures.get(lesson.id)?.value?.frame)}
        <button
          type="button"
          class="card"
          onclick={() => {
            choose(lesson);
          }}
        >
          <span class="picture" inert aria-hidden="true">
            {#if frame !== undefined}
              <Stage
                moment={{ before: null, frame, progress: 1 }}
                width={200}
                height={116}
                artboard="mini"
                isOverview
              />
            {/if}
          </span>
          {lesson.title}
        </button>
      {/each}
    </div>
  {:else}
    {const lesson = $derived(chosen)}
    <h3>{lesson.title}</h3>
    <label class="field">
      {t().firstIncluded}
      <select
        bind:value={first}
        {@attach (select: HTMLElement) => {
          select.focus();
        }}
      >
        {@render stepNames(lesson)}
      </select>
    </label>
    <label class="field">
      {t().lastIncluded}
      <select bind:value={last}>
        {@render stepNames(lesson)}
      </select>
    </label>
    <p class="inline">
      <button
        type="button"
        class="primary"
        onclick={() => {
          add(lesson);
        }}
      >
        {t().includeButton}
      </button>
      <button type="button" onclick={() => (chosen = null)}>{t().otherLesson}</button>
    </p>
  {/if}
</Dialog>

<style>
  .cards {
    --card-width: 220px;
  }
  .card {
    display: grid;
    align-content: start;
    justify-items: center;
    gap: var(--space-2);
    padding: var(--space-2);
    font-weight: 600;
    white-space: normal;
  }
  .picture {
    height: 116px;
  }
</style>
