<script lang="ts">
  import type { ActiveExercise } from '../features/lesson/active-exercise.svelte';
  import ExerciseTask from '../features/lesson/ExerciseTask.svelte';
  import { getRunContext } from '../run/context';
  import type { PanelProps } from '../run/panel-props';
  import { keepFocus } from '../ui/keep-focus';
  import type { Layout } from './layout.svelte';
  import { shell as t } from './messages/shell';
  import { panelsFor } from './panels';

  interface Props extends PanelProps {
    readonly layout: Layout;
    readonly exercise: ActiveExercise;
  }
  const { layout, exercise, run, moment }: Props = $props();
  const { session } = getRunContext();
  const panels = $derived(panelsFor(run));
  /** The first panel replaces a chosen one that does not apply to this run. */
  const shown = $derived(panels.find(({ id }) => id === layout.panel) ?? panels[0]);
  /** The task stays visible in its scenario, in branches of that scenario, and in a run that started empty. */
  const task = $derived(
    session.catalogue?.exercises.find(
      ({ id, scenarioId }) =>
        id === exercise.id && (run.scenarioId === scenarioId || run.scenarioId === null),
    ) ?? null,
  );

  function keydown(event: KeyboardEvent): void {
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const next = panels.at((panels.findIndex((panel) => panel === shown) + move) % panels.length);
    if (next === undefined) return;
    layout.panel = next.id;
    document.getElementById(`tab-${next.id}`)?.focus();
  }
</script>

{#if task !== null}
  {#key task.id}
    <ExerciseTask exercise={task} onstop={exercise.stop} />
  {/key}
{/if}
<div class="tabs" role="tablist" aria-label={t().aboutThisFrame} tabindex="-1" onkeydown={keydown}>
  {#each panels as panel (panel.id)}
    <button
      type="button"
      role="tab"
      id={`tab-${panel.id}`}
      aria-selected={panel === shown}
      aria-controls="side-panel"
      tabindex={panel === shown ? 0 : -1}
      onclick={() => {
        layout.panel = panel.id;
      }}>{panel.title()}</button
    >
  {/each}
</div>
{#if shown !== undefined}
  <div
    class="content"
    role="tabpanel"
    id="side-panel"
    aria-labelledby={`tab-${shown.id}`}
    tabindex="0"
    {@attach keepFocus}
  >
    <shown.component {run} {moment} />
  </div>
{/if}

<style>
  .tabs {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    border-bottom: 1px solid var(--line);
    padding: 6px 12px 0;
  }
  .tabs button {
    border: 0;
    border-bottom: 3px solid transparent;
    border-radius: 0;
    background: none;
    padding: 6px 2px;
    color: var(--ink2);
  }
  .tabs button[aria-selected='true'] {
    color: var(--ink);
    border-bottom-color: var(--accent);
    font-weight: 600;
  }
  .content {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 12px 16px 16px;
  }
  .content:focus-visible {
    outline-offset: -2px;
  }
  @media (width < 1024px) {
    .tabs button {
      min-height: 44px;
      flex: 1;
    }
    .content {
      overflow: visible;
    }
  }
</style>
