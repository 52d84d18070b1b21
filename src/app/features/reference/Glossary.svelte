<script lang="ts">
  import { common as t } from '../../ui/messages/common';
  import { pageLanguage } from '../../ui/language.svelte';
  import { glossaryParts } from '../../ui/glossary/glossary';
  import { glossaryText } from '../../ui/glossary/glossary-text';
  import InlineText from '../../ui/documents/InlineText.svelte';

  /** docs/glossary.md: each term has an address of its own. */
  const text = $derived(glossaryText(pageLanguage.current));
</script>

{#await text then document}
  {#each glossaryParts(document) as { id, title, terms } (id)}
    <h2 {id} tabindex="-1">{title}</h2>
    <dl>
      {#each terms as term (term.id)}
        <div>
          <dt id={term.id} tabindex="-1">{term.title}</dt>
          <dd><InlineText text={term.meaning} /></dd>
        </div>
      {/each}
    </dl>
  {/each}
{:catch}
  <p role="alert">{t().chunkLoadFailed}</p>
{/await}

<style>
  h2 {
    margin: 20px auto 8px;
    font-size: 17px;
  }
  dl {
    margin-block: 0;
  }
  div {
    display: grid;
    grid-template-columns: 210px 1fr;
    gap: 2px 18px;
    padding: 6px 0;
    border-bottom: 1px solid var(--line);
    font-size: 14px;
  }
  dt {
    font-weight: 700;
    scroll-margin-top: 14px;
  }
  dd {
    margin: 0;
  }
  @media (width < 760px) {
    div {
      grid-template-columns: 1fr;
    }
  }
</style>
