<script lang="ts">
  import { contentPages } from '../ui/routes/content-pages';
  import type { ContentRoute } from '../ui/routes/content-route';
  import { shell as t } from './messages/shell';

  /** The links between the reference pages, under the top bar. */
  const { current }: { current: ContentRoute['page'] } = $props();
</script>

<nav aria-label={t().referencePages}>
  {#each contentPages() as { page, title } (page)}
    <a href={`#/${page}`} aria-current={current === page ? 'page' : undefined}>{title}</a>
  {/each}
</nav>

<style>
  nav {
    flex: none;
    display: flex;
    justify-content: center;
    gap: var(--space-1);
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }
  a {
    padding: 9px 10px 7px;
    forced-color-adjust: none;
    border-bottom: 3px solid transparent;
    color: var(--ink2);
    font-size: var(--text-xs);
    text-decoration: none;
    outline-offset: -3px;
  }
  a:hover {
    color: var(--ink);
  }
  a[aria-current] {
    border-bottom-color: var(--accent);
    color: var(--ink);
    font-weight: 700;
  }
  @media (width < 1024px) {
    nav {
      display: grid;
      grid-template-columns: repeat(4, 1fr);
      gap: 0;
    }
    a {
      display: grid;
      place-items: center;
      min-height: 44px;
      padding: var(--space-1) var(--space-1) 3px;
      line-height: 1.25;
      text-align: center;
    }
  }
  /* A low window, such as one at 400 % zoom, needs the room. The top bar's menu has the same links. */
  @media (height < 400px) {
    nav {
      display: none;
    }
  }
</style>
