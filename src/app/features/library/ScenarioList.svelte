<script lang="ts">
  import { series } from '../../../i18n/words';
  import { foreign, languageTag } from '../../../i18n/format';
  import { list as t } from './messages/list';
  import { reachedStep } from '../../../engine/reached-step';
  import type { Catalogue, RunInfo } from '../../../worker/protocol';
  import type { Progress } from './progress.svelte';
  import ExerciseList from './ExerciseList.svelte';
  import ListRow from '../../ui/ListRow.svelte';

  const {
    catalogue,
    run,
    index,
    progressOf,
    onscenario,
    onexercise,
  }: {
    catalogue: Catalogue;
    run: RunInfo | null;
    index: number;
    progressOf: (scenarioId: string) => Progress;
    onscenario: (scenarioId: string) => void;
    onexercise: (exerciseId: string) => void;
  } = $props();

  const WORDS: Readonly<Record<Progress, string>> = $derived({
    new: t().notOpened,
    begun: t().begun,
    finished: t().finished,
  });
  /** The names of the models of some scenarios, each once. */
  function modelsOf(scenarios: readonly { readonly modelId: string }[]): string {
    const ids = new Set(scenarios.map(({ modelId }) => modelId));
    const names = catalogue.models.filter(({ id }) => ids.has(id)).map(({ name }) => name);
    return series(names);
  }

  const passed = $derived(run === null ? 0 : (reachedStep(run.beats, index) ?? -1) + 1);
</script>

<div class="list">
  {#each catalogue.chapters as chapter (chapter.title)}
    {@const done = chapter.scenarios.filter((s) => progressOf(s.id) === 'finished').length}
    {@const exercises = catalogue.exercises.filter(({ scenarioId }) =>
      chapter.scenarios.some(({ id }) => id === scenarioId),
    )}
    <section>
      <h2>
        <span
          >{chapter.title}
          <span class="model" data-testid="model">{modelsOf(chapter.scenarios)}</span></span
        >
        <span class="count" aria-label={t().ofFinished(done, chapter.scenarios.length)}
          >{t().of(done, chapter.scenarios.length)}</span
        >
      </h2>
      <progress
        max={chapter.scenarios.length}
        value={done}
        aria-label={t().progressIn(chapter.title)}
      ></progress>
      <ol>
        {#each chapter.scenarios as scenario (scenario.id)}
          {@const beats = run?.scenarioId === scenario.id && !run.isOwn ? run.beats : null}
          {@const progress = progressOf(scenario.id)}
          <li>
            <ListRow
              current={beats !== null}
              lang={foreign(scenario.language)}
              onclick={() => {
                onscenario(scenario.id);
              }}
            >
              <svg class={progress} width="10" height="10" aria-hidden="true">
                <circle cx="5" cy="5" r="4" />
                <path
                  d={progress === 'finished'
                    ? 'M5 1a4 4 0 0 1 0 8a4 4 0 0 1 0-8'
                    : 'M5 1a4 4 0 0 0 0 8z'}
                />
              </svg>
              <span class="number">{scenario.number}</span>
              <span
                >{scenario.title}<span class="visually-hidden" lang={languageTag()}
                  >, {WORDS[progress]}</span
                ></span
              >
              <span class="summary">{scenario.summary}</span>
              {#if beats !== null}
                <span class="pips">
                  {#each beats as beat, place (beat.step)}
                    <i class:on={place < passed}></i>
                  {/each}
                  <span class="passed">{t().of(passed, beats.length)}</span>
                </span>
              {/if}
            </ListRow>
          </li>
        {/each}
      </ol>
      {#if exercises.length > 0}<ExerciseList {exercises} {onexercise} />{/if}
    </section>
  {/each}
  <p class="foot">{t().progressStaysInThis}</p>
</div>

<style>
  .list {
    display: grid;
    grid-template-columns: 100%;
    gap: 16px;
  }
  section {
    padding-top: 14px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--surface);
    overflow: clip;
  }
  h2 {
    display: flex;
    justify-content: space-between;
    margin: 0;
    padding: 0 14px;
    font-size: 18px;
  }
  .summary {
    grid-column: 3;
    color: var(--ink2);
    font-size: 14px;
    font-weight: 400;
  }
  .model {
    display: block;
    font: 13px/1.4 var(--mono);
    color: var(--ink2);
  }
  .count {
    padding-left: 8px;
    white-space: nowrap;
    font: 13px/1.7 var(--mono);
    color: var(--ink2);
    font-weight: 400;
  }
  progress {
    appearance: none;
    display: block;
    width: calc(100% - 28px);
    height: 6px;
    margin: 4px 14px 6px;
    border: 1px solid var(--ink3);
    border-radius: 3px;
    background: none;
    overflow: hidden;
  }
  progress::-webkit-progress-bar {
    background: none;
  }
  progress::-webkit-progress-value {
    background: var(--accent);
  }
  progress::-moz-progress-bar {
    background: var(--accent);
  }
  ol {
    list-style: none;
    margin: 0;
    padding: 0 0 6px;
  }
  .number {
    font: 13px var(--mono);
  }
  svg circle {
    fill: none;
    stroke: var(--ink3);
    stroke-width: 1.5;
  }
  svg path {
    fill: none;
  }
  svg.begun circle,
  svg.finished circle {
    stroke: var(--accent);
  }
  svg.begun path,
  svg.finished path {
    fill: var(--accent);
  }
  .pips {
    grid-column: 3;
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
    align-items: center;
    font: 13px/1.3 var(--mono);
    color: var(--ink2);
  }
  .pips i {
    width: 8px;
    height: 6px;
    border: 1px solid var(--accent);
    border-radius: 2px;
  }
  .passed {
    margin-left: 3px;
  }
  .pips i.on {
    background: var(--accent);
  }
  .foot {
    margin: 0;
    color: var(--ink2);
  }
</style>
