<script lang="ts">
  import { present as t } from './messages/present';
  import type { PresentationNavigator } from './navigator.svelte';
  import PresenterPane from './PresenterPane.svelte';

  /** The steps of a presentation. */
  const {
    navigation,
    times,
    onjump,
  }: {
    navigation: PresentationNavigator;
    /** The planned time of each item, as text. */
    times: readonly string[];
    onjump: (item: number) => void;
  } = $props();

  function reveal(node: HTMLElement): void {
    node.scrollIntoView({ block: 'nearest' });
  }
</script>

<PresenterPane label={t().stepsName}>
  {#snippet head()}{navigation.playlist?.title ?? t().stepsName}{/snippet}
  {#snippet aside()}<span>{t().stepCount(navigation.beats.length)}</span>{/snippet}
  <ol data-testid="playlist">
    {#each navigation.beats as { key, name, begins }, at (key)}
      {#if begins !== null}
        <li class="begins">{begins}</li>
      {/if}
      <li>
        <button
          type="button"
          aria-current={at === navigation.at ? 'step' : undefined}
          {@attach at === navigation.at ? reveal : null}
          onclick={() => {
            onjump(at);
          }}
        >
          <span>{at + 1}</span> <span class="name">{name}</span> <span>{times[at]}</span>
        </button>
      </li>
    {/each}
  </ol>
</PresenterPane>

<style>
  ol {
    list-style: none;
    margin: 0;
    padding: var(--space-1) 0;
    overflow: auto;
  }
  .begins {
    padding: var(--space-1) 14px 0;
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  button {
    display: grid;
    grid-template-columns: 24px 1fr auto;
    gap: var(--space-1);
    width: 100%;
    min-height: 24px;
    padding: 2px 14px;
    border: 0;
    border-radius: 0;
    background: none;
    text-align: left;
    font-size: var(--text-xs);
  }
  button:focus-visible {
    outline-offset: -2px;
  }
  span {
    font-family: var(--mono);
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  .name {
    font: inherit;
    color: inherit;
  }
  [aria-current] {
    box-shadow: inset 3px 0 0 var(--accent);
    background: var(--isr);
    font-weight: 700;
  }
</style>
