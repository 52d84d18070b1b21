<script lang="ts">
  import Menu from '@lucide/svelte/icons/menu';
  import Search from '@lucide/svelte/icons/search';
  import type { Snippet } from 'svelte';
  import Logo from '../ui/Logo.svelte';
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
    /** Comes after the search. */
    readonly menu?: Snippet;
  }
  const { home, current, folds = false, children, menu }: Props = $props();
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

<header class={{ folds, open: isOpen }}>
  {#if folds}
    <button
      type="button"
      class="quiet"
      aria-label={t().sections}
      bind:this={toggle}
      aria-expanded={isOpen}
      onclick={() => (isOpen = !isOpen)}
    >
      <Menu />
    </button>
  {/if}
  <a class="name" href={home}><Logo />isrscope</a>
  <nav aria-label={t().mainNavigation}>
    {#each siteSections() as { page, title } (page)}
      <a href="#/{page}" aria-current={page === current ? 'true' : undefined}>
        {title}
      </a>
    {/each}
  </nav>
  {@render children()}
  <a class="button quiet search" href="#/library/search" aria-label={t().search} title={t().search}>
    <Search />
  </a>
  {@render menu?.()}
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
    gap: 0 var(--space-1);
    min-height: 52px;
    padding-inline: 20px var(--space-3);
    background: var(--page);
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  a {
    text-decoration: none;
  }
  .name {
    display: flex;
    align-items: center;
    gap: 9px;
    min-height: 44px;
    margin-right: var(--space-4);
    color: var(--ink);
    font-size: var(--text-xl);
    font-weight: 700;
    letter-spacing: -0.02em;
  }
  nav {
    display: flex;
    margin-right: auto;
    gap: var(--space-1);
  }
  nav a {
    flex: auto;
    display: grid;
    place-items: center;
    min-height: max(36px, var(--row-height));
    padding-inline: var(--space-3);
    border-radius: var(--radius-m);
    color: var(--ink2);
    font-size: var(--text-m);
    font-weight: 500;
  }
  nav a:hover {
    color: var(--ink);
  }
  nav a[aria-current] {
    background: var(--button);
    color: var(--ink);
    font-weight: 600;
  }
  button {
    display: none;
  }
  @media (width < 1024px), (height < 560px) {
    .folds {
      padding-inline: var(--space-1);
    }
    button {
      display: inline-flex;
    }
    .folds:not(.open) :is(.name, nav, .search) {
      display: none;
    }
  }
  @media (width < 700px) {
    header:not(.folds) {
      padding-inline: var(--space-2);
    }
    .name {
      margin-right: auto;
    }
    nav a {
      padding-inline: var(--space-1);
      font-size: var(--text-s);
    }
  }
  @media (width < 700px) and (orientation: portrait) {
    nav {
      order: 1;
      width: 100%;
      padding-bottom: 3px;
    }
  }
</style>
