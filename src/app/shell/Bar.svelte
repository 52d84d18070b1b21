<script lang="ts">
  import type { Snippet } from 'svelte';
  import { siteSections } from '../ui/routes/content-pages';
  import t from '#texts/shell';

  /** The bar at the top of the application and of every article. */
  interface Props {
    readonly home: string;
    /** The section that is open. */
    readonly current: string | null;
    /** Where a stage needs the room, a narrow window has the links behind a button. */
    readonly folds?: boolean;
    readonly children: Snippet;
  }
  const { home, current, folds = false, children }: Props = $props();
  let isOpen = $state(false);
  let toggle = $state<HTMLElement>();

  /** Closing can move the page, so it waits for the whole click. */
  function closeIfElsewhere({ target }: MouseEvent): void {
    if (target instanceof Node && toggle?.contains(target) !== true) isOpen = false;
  }

  function keydown(event: KeyboardEvent): void {
    if (!isOpen || event.key !== 'Escape') return;
    event.stopPropagation();
    isOpen = false;
    toggle?.focus();
  }
</script>

<svelte:document onclickcapture={closeIfElsewhere} onkeydowncapture={keydown} />

<header class:folds class:open={isOpen}>
  {#if folds}
    <button
      type="button"
      aria-label={t().sections}
      bind:this={toggle}
      aria-expanded={isOpen}
      onclick={() => (isOpen = !isOpen)}
    >
      <svg width="18" height="18" aria-hidden="true"><path d="M1 4h16M1 9h16M1 14h16" /></svg>
    </button>
  {/if}
  <a class="name" href={home}>isrscope</a>
  <nav aria-label={t().mainNavigation}>
    {#each siteSections() as { page, title } (page)}
      <a href="#/{page}" aria-current={page === current ? 'true' : undefined}>
        {title}
      </a>
    {/each}
    <a href="#/library/search" aria-label={t().search} title={t().search}>
      <svg width="18" height="18" aria-hidden="true">
        <circle cx="7.5" cy="7.5" r="5.5" /><path d="M12 12l5 5" />
      </svg>
    </a>
  </nav>
  {@render children()}
</header>

<style>
  header {
    /* Above the stage, for the menu. */
    position: relative;
    z-index: 4;
    flex: none;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
    padding-inline: var(--space-4);
    background: var(--surface);
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  a {
    display: grid;
    place-items: center;
    height: 51px;
    text-decoration: none;
    outline-offset: -3px;
  }
  .name {
    color: var(--ink);
    font-size: var(--text-xl);
    font-weight: 700;
  }
  nav {
    display: flex;
  }
  nav a {
    flex: auto;
    padding: 3px var(--space-2) 0;
    border-bottom: 3px solid transparent;
    color: var(--ink2);
    font-size: var(--text-m);
    forced-color-adjust: none;
  }
  nav a:is(:hover, [aria-current]) {
    border-color: var(--accent);
    color: var(--accent);
  }
  svg {
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
  }
  button {
    display: none;
    place-items: center;
    width: 44px;
    margin-block: 3px 4px;
  }
  @media (width < 1024px) {
    .folds {
      padding-inline: var(--space-1);
    }
    button {
      display: grid;
    }
    .folds:not(.open) :is(.name, nav) {
      display: none;
    }
  }
  @media (width < 700px) {
    header:not(.folds) {
      padding-inline: var(--space-2);
    }
    a {
      height: 44px;
    }
    nav a {
      padding-inline: var(--space-1);
      font-size: var(--text-s);
    }
    nav a:last-child {
      min-width: 36px;
    }
  }
  @media (width < 700px) and (orientation: portrait) {
    nav {
      order: 1;
      width: 100%;
    }
    nav a {
      padding-inline: 1px;
    }
    header:not(.folds) {
      padding-top: 3px;
    }
  }
</style>
