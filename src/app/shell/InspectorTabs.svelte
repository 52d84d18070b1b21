<script lang="ts">
  import t from '#texts/shell';
  import { INSPECTOR_TABS, type Inspector } from './inspector.svelte';

  const { inspector }: { inspector: Inspector } = $props();

  function keydown(event: KeyboardEvent): void {
    const move = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (move === undefined) return;
    event.preventDefault();
    // Elsewhere, these keys move the playhead.
    event.stopPropagation();
    const at = INSPECTOR_TABS.indexOf(inspector.tab) + move;
    inspector.show(INSPECTOR_TABS.at(at % INSPECTOR_TABS.length) ?? 'story');
    document.getElementById(`tab-${inspector.tab}`)?.focus();
  }
</script>

<div role="tablist" aria-label={t().inspectorPanels} tabindex="-1" onkeydown={keydown}>
  {#each INSPECTOR_TABS as tab (tab)}
    <button
      type="button"
      role="tab"
      id="tab-{tab}"
      aria-selected={tab === inspector.tab}
      aria-controls="side-panel"
      aria-keyshortcuts={tab === 'why' ? 'w' : undefined}
      tabindex={tab === inspector.tab ? 0 : -1}
      onclick={({ detail: clicks }) => {
        // After a click, the arrow keys go on moving the playhead.
        if (clicks > 0) inspector.enter(tab);
        else inspector.show(tab);
      }}
    >
      {t()[`${tab}Tab`]}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    padding-inline: calc(var(--side-padding) - 11px);
    border-bottom: 1px solid var(--line);
  }
  button {
    position: relative;
    min-height: max(38px, var(--row-height));
    padding-inline: 11px;
    border: 0;
    background: none;
    color: var(--ink2);
    outline-offset: -2px;
  }
  button:hover,
  [aria-selected='true'] {
    color: var(--ink);
  }
  [aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 11px -1px;
    border-bottom: 2px solid;
  }
</style>
