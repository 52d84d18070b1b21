<script lang="ts">
  import { slideUrl } from '#documents/files/slide-link';
  import { choicesOf, linesOf, type Slide } from '#documents/lessons/slide';
  import Blocks from '#app/ui/Blocks.svelte';
  import { pageUrl } from '#app/ui/page-link';
  import { shrinkToFit } from './shrink-to-fit';
  import SlideLink from './SlideLink.svelte';
  import SlidePicture from './SlidePicture.svelte';

  /**
   * A slide. It fills its parent, which needs a height, and shrinks its content to fit.
   * `--u` is one pixel of a 1280x720 screen, and `--least` is an optional smallest font size.
   */
  interface Props {
    readonly slide: Slide;
    readonly tag: 'h1' | 'h2';
    /** Makes buttons of a decision's choices. */
    readonly onchoose?: ((choice: number) => void) | undefined;
  }
  const { slide, tag, onchoose }: Props = $props();
  const { kind, heading, blocks } = $derived(slide);
  const choices = $derived(choicesOf(slide));
  const pictures = $derived(blocks.filter((block) => block.of === 'picture'));
  const link = $derived(blocks.find((block) => block.of === 'link'));
  const url = $derived(slideUrl(link?.href, pageUrl()));
  const words = $derived.by(() => {
    const list = choices.length > 0 ? blocks.find(({ of }) => of === 'list') : undefined;
    return blocks.filter((block) => block.of !== 'picture' && block !== link && block !== list);
  });
  const hasWords = $derived(words.length + choices.length > 0);
  const hasCode = $derived(blocks.some(({ of }) => of === 'code'));
  /** A single line goes above a picture, and more text goes beside it. */
  const isStacked = $derived(linesOf(blocks).length <= 1 && !hasCode && url === null);

  function fit(element: HTMLElement): () => void {
    // Another slide may need another font size.
    slide;
    return shrinkToFit(element);
  }
</script>

<!-- With `--least`, a slide may scroll, also by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section
  tabindex="0"
  aria-label={heading}
  class={[kind, (pictures.length > 0 || hasCode) && 'with-figure']}
  data-testid="slide"
  {@attach fit}
>
  <div class="content">
    {#if heading !== ''}<svelte:element this={tag} class="heading">{heading}</svelte:element>{/if}
    <div
      class={[
        'body',
        pictures.length > 0 && 'with-picture',
        isStacked && 'stacked',
        pictures.length > 0 && url !== null && hasWords && 'every-part',
      ]}
    >
      {#if hasWords}
        <div class="words">
          {#if words.length > 0}<Blocks blocks={words} />{/if}
          {#each choices as line, index (index)}
            {#if onchoose === undefined}
              <p class="choice"><b>{index + 1}</b> <span>{line}</span></p>
            {:else}
              <button
                type="button"
                class="choice"
                onclick={() => {
                  onchoose(index);
                }}
              >
                <b>{index + 1}</b> <span>{line}</span>
              </button>
            {/if}
          {/each}
        </div>
      {/if}
      {#if pictures.length > 0}
        <div class="pictures">
          {#each pictures as picture, index (index)}<SlidePicture {...picture} />{/each}
        </div>
      {/if}
      {#if url !== null}
        <div class="link"><SlideLink {url} /></div>
      {/if}
    </div>
  </div>
</section>

<style>
  section {
    --heading: 56;
    --text: 32;
    --least-code: calc(0.75 * var(--least, 0px));
    --unit: calc(var(--fit, 1) * var(--u));
    container: slide / size;
    width: 100%;
    height: 100%;
    overflow: auto;
    overflow-wrap: anywhere;
    background: var(--stage);
    color: var(--ink2);
    font-size: max(var(--least, 0px), var(--text) * var(--unit));
    line-height: 1.3;
  }
  section:focus-visible {
    outline-offset: -2px;
  }
  .title {
    --heading: 68;
    background: var(--accent);
    color: var(--on-accent);
    print-color-adjust: exact;
  }
  .summary,
  .plain {
    --heading: 48;
    color: var(--ink);
  }
  .with-figure {
    --heading: 44;
    --text: 30;
  }
  .content {
    display: flex;
    flex-direction: column;
    justify-content: center;
    min-height: 100%;
    padding: calc(32 * var(--unit)) 8%;
  }
  .heading {
    margin: 0 0 calc(24 * var(--unit));
    color: var(--ink);
    font-size: max(var(--least, 0px), var(--heading) * var(--unit));
    font-weight: 700;
    line-height: 1.15;
    letter-spacing: normal;
    text-wrap: balance;
  }
  .title .heading {
    color: inherit;
  }
  .heading::after {
    content: '';
    display: block;
    width: calc(96 * var(--unit));
    margin-top: calc(20 * var(--unit));
    border-top: calc(6 * var(--unit)) solid var(--accent);
  }
  .title .heading::after {
    border-color: currentcolor;
  }
  .body {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: calc(24 * var(--unit)) calc(40 * var(--unit));
  }
  .with-picture {
    flex: 1;
  }
  .words {
    display: grid;
    flex: 1;
    min-width: 0;
    gap: calc(8 * var(--unit));
    width: 100%;
  }
  .choice {
    display: flex;
    align-items: center;
    justify-content: start;
    gap: 0.7em;
    margin-top: 0.3em;
    padding: 0.5em 0.7em;
    border: 2px solid var(--ink3);
    border-radius: 0.4em;
    background: var(--page);
    color: var(--ink);
    font-size: 1.15em;
    text-align: start;
    white-space: normal;
  }
  .choice b {
    flex: none;
    width: 1.7em;
    border-radius: 50%;
    background: var(--accent);
    color: var(--on-accent);
    line-height: 1.7;
    text-align: center;
  }
  .title .link,
  .title :global(li::marker),
  .title :global(.blocks a) {
    color: inherit;
  }
  .pictures {
    display: flex;
    flex: 1;
    gap: calc(24 * var(--unit));
    align-self: stretch;
    min-height: 25cqh;
  }
  .link {
    --qr-size: min(26cqw, 48cqh);
    width: 26cqw;
    font-size: max(0.75 * var(--least, 0px), 20 * var(--unit));
  }
  .link:only-child {
    width: 100%;
    font-size: inherit;
  }
  .stacked {
    flex-direction: column;
  }
  .stacked .words {
    flex: none;
  }
  /* Three columns would be too narrow for code. */
  @container slide (orientation: landscape) {
    .every-part {
      display: grid;
      grid-template: auto 1fr / minmax(0, 1fr) auto;
    }
    .every-part .link {
      grid-area: 1 / 2 / span 2;
    }
  }
  @container slide (orientation: portrait) {
    .body {
      flex-direction: column;
    }
    .words {
      flex: none;
    }
    .with-picture {
      flex: none;
    }
    .pictures {
      flex: none;
      height: calc(var(--fit, 1) * 36cqh);
      min-height: 0;
    }
    .link {
      --qr-size: min(60cqw, 26cqh);
      width: 100%;
    }
  }
</style>
