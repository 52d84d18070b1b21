<script lang="ts">
  import t from '#texts/glossary';
  import type { Term } from './glossary';
  import InlineText from '../documents/InlineText.svelte';

  /** An entry of the glossary, where one reads. It has the focus when it opens; Escape closes it. */
  const { term, onclose }: { term: Term; onclose: () => void } = $props();

  function arrive(node: HTMLElement): void {
    node.focus();
  }
</script>

<!-- Esc closes the entry wherever the focus is inside it. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<section
  class="card stack"
  tabindex="-1"
  aria-label={t().entryName(term.title)}
  data-testid="term"
  onkeydown={(event) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    onclose();
  }}
  {@attach arrive}
>
  <p><b>{term.title}:</b> <InlineText text={term.meaning} /></p>
  <p class="inline spread">
    <a href={`#/glossary/${term.id}`}>{t().glossaryLink}</a>
    <button type="button" onclick={onclose}>{t().close}</button>
  </p>
</section>
