<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { onDestroy } from 'svelte';
  import OfOnePartition from '../features/partition/OfOnePartition.svelte';
  import { getRunContext } from '../run/context';
  import type { PanelProps } from '../run/panel-props';
  import { keepFocus } from '../ui/keep-focus';
  import type { Inspector } from './inspector.svelte';
  import t from '#texts/shell';
  import { panelsFor } from './panels';

  interface Props extends PanelProps {
    readonly inspector: Inspector;
  }
  const { inspector, run, moment }: Props = $props();
  const { detail } = getRunContext();
  const panels = $derived(panelsFor(detail.level));
  const tabs = $derived(panels.filter(({ foldedIn }) => foldedIn === undefined));
  const chosen = $derived(panels.find(({ id }) => id === inspector.panel));
  /** The first tab replaces a chosen one that the level of detail leaves out. */
  const shown = $derived(tabs.find(({ id }) => id === (chosen?.foldedIn ?? chosen?.id)) ?? tabs[0]);

  function scrollToChosen(content: HTMLElement): void {
    // Choosing another panel scrolls again.
    inspector.panel;
    const part =
      content.querySelector<HTMLElement>('.folded[open]') ??
      document.activeElement?.closest<HTMLElement>('.folded');
    content.scrollTop = part?.offsetTop ?? 0;
  }

  function takeFocus(panel: HTMLElement): void {
    if (!inspector.wantsFocus) return;
    inspector.wantsFocus = false;
    panel.focus();
  }

  // If the focus goes with the inspector, it returns to the button that opens it.
  onDestroy(() => {
    queueMicrotask(() => {
      if (document.activeElement === document.body)
        document.getElementById('why-button')?.focus({ preventScroll: true });
    });
  });

  function keydown(event: KeyboardEvent): void {
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const next = tabs.at((tabs.findIndex((panel) => panel === shown) + move) % tabs.length);
    if (next === undefined) return;
    inspector.panel = next.id;
    document.getElementById(`tab-${next.id}`)?.focus();
  }
</script>

{#snippet body(panel: (typeof panels)[number])}
  {#if panel.isOfOnePartition}<OfOnePartition {moment}>
      <panel.component {run} {moment} />
    </OfOnePartition>{:else}<panel.component {run} {moment} />{/if}
{/snippet}

<div class="head">
  <div
    class="tabs"
    role="tablist"
    aria-label={t().inspectorPanels}
    tabindex="-1"
    onkeydown={keydown}
  >
    {#each tabs as panel (panel.id)}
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
  <button type="button" aria-label={t().closeInspector} onclick={inspector.close}> <X /> </button>
</div>
{#if shown !== undefined}
  <div
    class="content flow"
    role="tabpanel"
    id="side-panel"
    aria-labelledby={`tab-${shown.id}`}
    tabindex="0"
    {@attach keepFocus}
    {@attach scrollToChosen}
    {@attach takeFocus}
  >
    {#each panels.filter(({ id, foldedIn = id }) => foldedIn === shown.id) as panel (panel.id)}
      {#if panel === shown}{@render body(panel)}{:else}
        {const isOpen = $derived(panel.id === inspector.panel)}
        <details class="folded flow" open={isOpen}>
          <summary
            onclick={(event) => {
              event.preventDefault();
              inspector.panel = isOpen ? shown.id : panel.id;
            }}
          >
            {panel.title()}
          </summary>
          {#if isOpen}{@render body(panel)}{/if}
        </details>{/if}{/each}
  </div>
{/if}

<style>
  .head {
    display: flex;
    padding: var(--space-1) var(--space-2);
    border-bottom: 1px solid var(--line);
  }
  .tabs {
    flex: 1;
    display: flex;
    overflow-x: auto;
  }
  button {
    flex: none;
    min-width: var(--row-height);
    padding-inline: var(--space-2);
    border-color: transparent;
    outline-offset: -2px;
  }
  [role='tab'] {
    flex-grow: 1;
    padding-inline: var(--space-1);
  }
  button[aria-selected='true'] {
    border-color: var(--accent);
    background: var(--accent-bg);
  }
  .content {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: var(--space-3) var(--space-4);
    outline-offset: -2px;
  }
  summary {
    color: var(--accent);
    font-weight: 600;
  }
  details[open] {
    padding-bottom: var(--space-3);
    border-bottom: 1px solid var(--line);
  }
</style>
