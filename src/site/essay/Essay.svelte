<script lang="ts">
  import DecisionFigure from '#app/features/essay/DecisionFigure.svelte';
  import t from '#texts/essay';
  import Workbench from '#app/features/essay/Workbench.svelte';
  import { plainText } from '#app/ui/documents/document';
  import InlineText from '#app/ui/documents/InlineText.svelte';
  import site from '#texts/site';
  import type { Translations } from '../links';
  import Layout from '../pages/Layout.svelte';
  import type { EssayBlock } from './essay-content';
  import EssayFigure from './EssayFigure.svelte';
  import FigureAnswers from './FigureAnswers.svelte';
  import UndoneDecisions from './UndoneDecisions.svelte';

  interface Props {
    readonly root: string;
    readonly translations: Translations;
    readonly content: readonly EssayBlock[];
  }
  const { root, translations, content }: Props = $props();
  const sections = $derived(
    content.flatMap((block) => (block.kind === 'heading' && block.depth === 2 ? block : [])),
  );
</script>

<Layout {root} {translations}>
  <article>
    <h1>{t().title}</h1>
    {#each content as block (block)}
      {#if block === sections[0]}
        <nav aria-label={site().onThisPage}>
          <details class="aside">
            <summary>{site().onThisPage}</summary>
            <ol>
              {#each sections as { id, text } (id)}<li>
                  <a href="#{id}">{plainText(text)}</a>
                </li>{/each}
            </ol>
          </details>
        </nav>
      {/if}
      {#if block.kind === 'heading'}
        <svelte:element this={`h${block.depth}`} id={block.id}>
          {plainText(block.text)}
        </svelte:element>
      {:else if block.kind === 'paragraph' || block.kind === 'aside'}
        <p class:aside={block.kind === 'aside'}><InlineText text={block.text} /></p>
      {:else if block.kind === 'list'}
        <svelte:element this={block.ordered ? 'ol' : 'ul'}>
          {#each block.items as text (text)}<li><InlineText {text} /></li>{/each}
        </svelte:element>
      {:else if block.kind === 'fenced'}
        <div class="code card">
          <pre>{block.text}</pre>
          <button
            type="button"
            class="button"
            aria-live="polite"
            data-copied={t().copied}
            data-not-copied={t().notCopied}
          >
            {t().copy}
          </button>
        </div>
      {:else if block.kind === 'figure'}
        <EssayFigure words={block.words}>
          <DecisionFigure figure={block.figure} />
          {#snippet answers()}<FigureAnswers figure={block.figure} />{/snippet}
        </EssayFigure>
      {:else}
        <EssayFigure>
          <Workbench trial={block.trial} />
          {#snippet answers()}<UndoneDecisions {...block} />{/snippet}
        </EssayFigure>
      {/if}
    {/each}
  </article>
</Layout>

<style>
  article {
    --code-size: var(--text-m);
    --section-heading: var(--heading-l);
    --subsection-heading: var(--heading-s);
  }
  [id] {
    scroll-margin-top: var(--space-4);
  }
  .code {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: space-between;
    gap: var(--space-2);
    margin-bottom: var(--space-4);
    background: var(--bg);
    break-inside: avoid;
  }
  pre {
    padding: 0;
    font-size: var(--text-s);
  }
  :global(html:not([data-script])) button {
    display: none;
  }
</style>
