<script lang="ts">
  import { toolLinks } from '../../../input/tool';
  import { contentTitle } from '../../ui/routes/content-pages';
  import { recap as t } from './messages/recap';

  const links = $derived([
    ...toolLinks('practice'),
    { page: 'sandbox', title: t().sandboxTitle, summary: t().sandbox },
    ...toolLinks('cluster'),
    { page: 'library', title: contentTitle('library'), summary: t().library },
    { page: 'playlists', title: contentTitle('playlists'), summary: t().playlists },
  ]);
</script>

<ul data-testid="next-steps">
  {#each links as { page, title, summary } (page)}
    <li>
      <a href={`#/${page}`}>
        <b>{title}</b>
        {summary}
      </a>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--space-2);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  a {
    display: grid;
    padding: 10px 14px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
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
