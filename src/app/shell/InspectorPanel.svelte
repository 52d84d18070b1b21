<script lang="ts">
  import OfOnePartition from '../features/partition/OfOnePartition.svelte';
  import { getRunContext } from '../run/context';
  import type { PanelProps } from '../run/panel-props';
  import { keepFocus } from '../ui/keep-focus';
  import type { Inspector } from './inspector.svelte';
  import { shell as t } from './messages/shell';
  import { panelsFor } from './panels';

  interface Props extends PanelProps {
    readonly inspector: Inspector;
  }
  const { inspector, run, moment }: Props = $props();
  const { detail } = getRunContext();
  const panels = $derived(panelsFor(detail.level));
  /** The first panel replaces a chosen one that the level of detail leaves out. */
  const shown = $derived(panels.find(({ id }) => id === inspector.panel) ?? panels[0]);

  function takeFocus(panel: HTMLElement): void {
    if (!inspector.wantsFocus) return;
    inspector.wantsFocus = false;
    panel.focus();
  }

  /** If the focus goes with the inspector, it returns to the button that opens it. */
  function returnFocus(): () => void {
    return () => {
      queueMicrotask(() => {
        if (document.activeElement === document.body)
          document.getElementById('why-button')?.focus();
      });
    };
  }

  function keydown(event: KeyboardEvent): void {
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const next = panels.at((panels.findIndex((panel) => panel === shown) + move) % panels.length);
    if (next === undefined) return;
    inspector.panel = next.id;
    document.getElementById(`tab-${next.id}`)?.focus();
  }
</script>

<div class="head" {@attach returnFocus}>
  <div
    class="tabs"
    role="tablist"
    aria-label={t().inspectorPanels}
    tabindex="-1"
    onkeydown={keydown}
  >
    {#each panels as panel (panel.id)}
      <button
        type="button"
        role="tab"
        id={`tab-${panel.id}`}
        aria-selected={panel === shown}
        aria-controls="side-panel"
        tabindex={panel === shown ? 0 : -1}
        onclick={() => {
          inspector.panel = panel.id;
        }}
      >
        {panel.title()}
      </button>
    {/each}
  </div>
  <button type="button" class="close" aria-label={t().closeInspector} onclick={inspector.close}>
    ×
  </button>
</div>
{#if shown !== undefined}
  <div
    class="content"
    role="tabpanel"
    id="side-panel"
    aria-labelledby={`tab-${shown.id}`}
    tabindex="0"
    {@attach keepFocus}
    {@attach takeFocus}
  >
    {#if shown.isOfOnePartition}
      <OfOnePartition {moment}><shown.component {run} {moment} /></OfOnePartition>
    {:else}
      <shown.component {run} {moment} />
    {/if}
  </div>
{/if}

<style>
  .head {
    display: flex;
    align-items: flex-start;
    padding: 6px 6px 6px 10px;
    border-bottom: 1px solid var(--line);
  }
  .tabs {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-wrap: wrap;
    gap: 2px 0;
  }
  button {
    border-color: transparent;
    background: none;
    color: var(--ink2);
    white-space: nowrap;
    outline-offset: -2px;
  }
  .tabs button {
    padding-inline: 6px;
  }
  button[aria-selected='true'] {
    border-color: var(--accent);
    background: var(--isr);
    color: var(--ink);
  }
  .close {
    padding: 0;
    min-width: var(--row-height);
    font-size: var(--heading-s);
    line-height: 1;
  }
  .content {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 14px var(--space-4) var(--space-4);
    outline-offset: -2px;
  }
  @media (width < 1024px) {
    .head {
      padding-block: 2px;
    }
    .tabs {
      flex-wrap: nowrap;
      overflow-x: auto;
    }
    .tabs button {
      flex: none;
      padding-inline: 10px;
    }
  }
</style>
