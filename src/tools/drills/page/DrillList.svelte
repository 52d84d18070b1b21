<script lang="ts">
  import { DRILLS } from '../content/drills';
  import { drillTexts } from '../content/messages/drill-texts';
  import { METHOD_QUESTION } from '../../../core/method-question';
  import { questionPath } from '../../../input/article-path';
  import { drillHash, randomDrillHash } from './drill-links';
  import { practiceOf } from './drill-record.svelte';
  import { drills as t } from './messages/drills';

  /** `unknown` is an id in the URL that no drill has. */
  const { unknown }: { unknown: string | null } = $props();
</script>

<svelte:head><title>{t().heading} · isrscope</title></svelte:head>

<h1
  tabindex="-1"
  {@attach (heading: HTMLElement) => {
    heading.focus();
  }}
>
  {t().heading}
</h1>
{#if unknown !== null}<p role="alert">{t().unknownDrill(unknown)}</p>{/if}
<p>{t().introduction}</p>
<p class="links">
  <button type="button" class="primary" onclick={() => (location.hash = randomDrillHash())}>
    {t().random}
  </button>
  <a href={questionPath(METHOD_QUESTION)}>{t().method}</a>
  <a href="#/homework">{t().setHomework}</a>
</p>
<ol>
  {#each DRILLS as { id, level }, at (id)}
    {@const practice = practiceOf(id)}
    <li>
      <a href={drillHash(id)}>
        <b>{t().numbered(at + 1, drillTexts()[`${id}.title`])}</b>
        {t()[level]}{practice === null ? '' : ` · ${t()[practice]}`}
      </a>
    </li>
  {/each}
</ol>

<style>
  h1 {
    margin: 0;
    font-size: var(--heading-l);
  }
  p {
    max-width: 70ch;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3) 20px;
    max-width: none;
  }
  a {
    color: var(--accent);
  }
  button {
    padding: 10px 18px;
    font-size: var(--text-m);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 340px), 1fr));
    gap: var(--space-3);
    padding: 0;
    list-style: none;
  }
  li a {
    display: grid;
    height: 100%;
    padding: var(--space-4);
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
    color: var(--ink2);
    text-decoration: none;
  }
  li a:hover {
    border-color: var(--accent);
  }
  b {
    color: var(--ink);
  }
</style>
