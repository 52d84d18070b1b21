<script lang="ts">
  import { side as t } from './messages/side';
  import type { RunInfo } from '../../worker/protocol';
  import type { Moment } from '../run/moment';
  import { TABS, type Tab } from './controls.svelte';
  import { keepFocus } from '../ui/keep-focus';
  import type { Page } from './page.svelte';
  import ExerciseTask from '../features/lesson/ExerciseTask.svelte';
  import Panel from './Panel.svelte';

  const { page, run, moment }: { page: Page; run: RunInfo; moment: Moment } = $props();
  const { tab, exerciseId } = $derived(page.controls);
  /** The task stays in view in its scenario, in branches of it, and in a run that began empty. */
  const exercise = $derived(
    page.session.catalogue?.exercises.find(
      ({ id, scenarioId }) =>
        id === exerciseId && (run.scenarioId === scenarioId || run.scenarioId === null),
    ) ?? null,
  );

  function ontab(next: Tab): void {
    page.controls.tab = next;
  }

  function keydown(event: KeyboardEvent): void {
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const next = TABS[(TABS.indexOf(tab) + move + TABS.length) % TABS.length] ?? tab;
    ontab(next);
    document.getElementById(`tab-${next}`)?.focus();
  }
</script>

{#if exercise !== null}
  {#key exercise.id}
    <ExerciseTask
      {exercise}
      onstop={() => {
        page.controls.workOn('');
      }}
    />
  {/key}
{/if}
<div class="tabs" role="tablist" aria-label={t().aboutThisFrame} tabindex="-1" onkeydown={keydown}>
  {#each TABS as name (name)}
    <button
      type="button"
      role="tab"
      id={`tab-${name}`}
      aria-selected={tab === name}
      aria-controls="side-panel"
      tabindex={tab === name ? 0 : -1}
      onclick={() => {
        ontab(name);
      }}>{t()[name]}</button
    >
  {/each}
</div>
<div
  class="content"
  role="tabpanel"
  id="side-panel"
  aria-labelledby={`tab-${tab}`}
  tabindex="0"
  {@attach keepFocus}
>
  <Panel {page} {run} {moment} />
</div>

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
