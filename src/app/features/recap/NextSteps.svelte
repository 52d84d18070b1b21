<script lang="ts">
  import { contentTitle } from '../../ui/routes/content-pages';
  import { recap as t } from './messages/recap';

  const PAGES = ['drills', 'sandbox', 'check', 'logs', 'library', 'playlists'] as const;
</script>

<ul data-testid="next-steps">
  {#each PAGES as page (page)}
    <li>
      <a href={`#/${page}`}>
        <b>{page === 'sandbox' ? t().sandboxTitle : contentTitle(page)}</b>
        {t()[page]}
      </a>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 8px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  a {
    display: grid;
    padding: 10px 14px;
    border: 1px solid var(--line2);
    border-radius: 10px;
    background: var(--surface);
    color: var(--ink);
    text-decoration: none;
  }
  a:hover {
    border-color: var(--accent);
  }
  b {
    color: var(--accent);
    font-weight: 600;
  }
</style>
