<script lang="ts">
  import { present as t } from './messages/present';
  import PresenterPane from './PresenterPane.svelte';

  /** The speaker notes, in the largest type in which all of them fit. */
  const { text, isSmall }: { text: string; isSmall: boolean } = $props();
  const SIZES = [28, 26, 24, 22, 20, 18, 16, 14];

  function fit(node: HTMLElement): () => void {
    const observer = new ResizeObserver(() => {
      for (const size of SIZES) {
        node.style.fontSize = `calc(${size} * var(--u))`;
        if (node.scrollHeight <= node.clientHeight) break;
      }
    });
    observer.observe(node, { box: 'border-box' });
    return () => {
      observer.disconnect();
      node.style.fontSize = '';
    };
  }
</script>

<PresenterPane label={t().notes}>
  {#snippet head()}{t().notes}{/snippet}
  {#key text}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div
      role="group"
      aria-label={t().stepNotesName}
      tabindex="0"
      data-testid="notes"
      {@attach isSmall ? null : fit}
    >
      {#each text.split('\n') as line, at (at)}<p>{line}</p>{/each}
    </div>
  {/key}
</PresenterPane>

<style>
  div {
    flex: auto;
    padding: 12px 18px;
    overflow: auto;
    overflow-wrap: anywhere;
    font-size: 20px;
    line-height: 1.35;
    outline-offset: -2px;
  }
  p {
    margin: 0 0 0.4em;
  }
</style>
