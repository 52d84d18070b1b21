<script lang="ts">
  import InlineText from '../../ui/documents/InlineText.svelte';
  import type { TermPart } from '../../ui/glossary/glossary';

  const { parts }: { parts: readonly TermPart[] } = $props();
</script>

{#each parts as { id, title, terms } (id)}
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

<style>
  h2 {
    margin: 20px auto var(--space-2);
    font-size: var(--text-l);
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
    font-size: var(--text-s);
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
