<script lang="ts">
  import { glossary as t } from './messages/glossary';
  import type { Term } from './glossary';
  import InlineText from '../documents/InlineText.svelte';

  /** An entry of the glossary, where one reads. It has the focus when it opens; Escape closes it. */
  const { term, onclose }: { term: Term; onclose: () => void } = $props();

  function arrive(node: HTMLElement): void {
    node.focus();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<section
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
  <p class="ways">
    <a href={`#/glossary/${term.id}`}>{t().glossaryLink}</a>
    <button type="button" onclick={onclose}>{t().close}</button>
  </p>
</section>

<style>
  section {
    border: 1px solid var(--accent);
    border-radius: var(--radius-m);
    padding: var(--space-2) 10px;
    background: var(--surface);
  }
  p {
    margin: 0;
    font-size: var(--text-xs);
    color: var(--ink);
  }
  .ways {
    display: flex;
    justify-content: space-between;
    align-items: center;
    margin-top: 6px;
  }
  a {
    color: var(--accent);
  }
  @media (width < 1024px) {
    a,
    button {
      min-height: 44px;
      display: inline-flex;
      align-items: center;
    }
  }
</style>
