<script lang="ts">
  import type { Snippet } from 'svelte';
  import { shell as t } from './messages/shell';

  /** The bar at the top of the application and of every article. */
  const { home, navigation, children }: { home: string; navigation: Snippet; children: Snippet } =
    $props();
</script>

<header>
  <a class="name" href={home}>isrscope</a>
  <nav aria-label={t().mainNavigation}>{@render navigation()}</nav>
  {@render children()}
</header>

<style>
  header {
    /* Above the stage, for the menu. */
    position: relative;
    z-index: 4;
    flex: none;
    display: flex;
    align-items: center;
    gap: 10px;
    height: 52px;
    padding: 0 20px 0 var(--space-5);
    background: var(--surface);
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  .name {
    color: var(--ink);
    font-size: var(--text-xl);
    font-weight: 700;
    text-decoration: none;
    letter-spacing: -0.01em;
  }
  nav {
    display: flex;
    align-self: stretch;
  }
  nav > :global(:is(a, button)) {
    display: grid;
    place-items: center;
    padding: 3px 10px 0;
    border: 0;
    border-bottom: 3px solid transparent;
    border-radius: 0;
    background: none;
    color: var(--ink2);
    font-size: var(--text-m);
    text-decoration: none;
    forced-color-adjust: none;
    outline-offset: -3px;
  }
  nav > :global(:is(a, button):hover) {
    color: var(--ink);
  }
  nav > :global(:is(a, button)[aria-current]) {
    border-bottom-color: var(--accent);
    color: var(--accent);
    font-weight: 600;
  }
  /* Leaves room for the longest title of a scenario at 1366 px. */
  @media (width < 1440px) {
    header {
      gap: 6px;
      padding-inline: var(--space-4);
    }
    nav > :global(:is(a, button)) {
      padding-inline: 7px;
    }
  }
  @media (width < 1200px) {
    header {
      gap: var(--space-1);
      padding: 0 6px 0 2px;
    }
    .name {
      padding: 0 var(--space-2) 0 var(--space-3);
    }
  }
  @media (width < 700px) {
    header:global(:has(.title)) .name,
    nav > :global(a.tool) {
      display: none;
    }
    nav > :global(:is(a, button)) {
      min-width: 44px;
      padding-inline: 5px;
      font-size: var(--text-s);
    }
  }
  @media (width < 360px) {
    .name {
      padding-inline: var(--space-2) 2px;
      font-size: var(--text-l);
    }
  }
</style>
