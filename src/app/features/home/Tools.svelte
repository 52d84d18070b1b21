<script lang="ts">
  import { toolLinks } from '../../../input/tool';
  import { home as t } from './messages/home';

  const { onsandbox }: { onsandbox: () => void } = $props();
</script>

<section aria-labelledby="tools-heading">
  <h2 id="tools-heading">{t().toolsHeading}</h2>
  <ul>
    <li class="sandbox">
      <h3>{t().sandboxHeading}</h3>
      <p>{t().sandboxText}</p>
      <button type="button" onclick={onsandbox}>{t().openSandbox}</button>
    </li>
    {#each toolLinks() as { page, question, invitation } (page)}
      <li>
        <h3>{question}</h3>
        <a href="#/{page}">{invitation}</a>
      </li>
    {/each}
    <li>
      <h3>{t().teachingQuestion}</h3>
      <a href="#/playlists">{t().talksLink}</a>
    </li>
    <li class="book">
      <h3>{t().bookQuestion}</h3>
      <p>{t().bookText}</p>
      <a href="#/chapter">{t().bookLink}</a>
    </li>
  </ul>
</section>

<style>
  h2 {
    margin: var(--space-6) 0 var(--space-3);
    font-size: var(--heading-m);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-3);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    flex: 1 1 260px;
    padding: var(--space-4);
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .sandbox,
  .book {
    flex-basis: 100%;
  }
  h3 {
    margin: 0 0 6px;
    font-size: var(--text-l);
  }
  p {
    margin: 0 0 10px;
    color: var(--ink2);
  }
  a {
    color: var(--accent);
  }
  button {
    min-height: 44px;
    padding-inline: 18px;
    font-weight: 600;
  }
</style>
