<script lang="ts">
  import { slideUrl } from '#files/slide-link';
  import { codeLines, slideLines, type PlaylistSlide } from '#lessons/playlist';
  import { textWidth } from '#app/ui/layout/text';
  import { pageUrl } from '#app/ui/page-link';
  import { shrinkToFit } from './shrink-to-fit';
  import SlideLink from './SlideLink.svelte';

  /**
   * A slide. It fills its parent, which needs a height, and shrinks its content to fit.
   * `--u` is one pixel of a 1280x720 screen, and `--least` is an optional smallest font size.
   */
  interface Props {
    readonly slide: PlaylistSlide;
    readonly tag: 'h1' | 'h2';
    /** Makes buttons of a decision's choices. */
    readonly onchoose?: (choice: number) => void;
  }
  const { slide, tag, onchoose }: Props = $props();
  const { picture } = $derived(slide);
  const lines = $derived(slideLines(slide));
  const code = $derived(codeLines(slide));
  const codeEms = $derived(
    Math.max(0, ...code.map((line) => textWidth(line, { size: 1, mono: true }))),
  );
  const url = $derived(slideUrl(slide.link, pageUrl()));
  const hasFigure = $derived(picture !== undefined || code.length > 0);
  /** A single line goes above a picture, and more text goes beside it. */
  const isStacked = $derived(lines.length <= 1 && code.length === 0 && url === null);

  const hasEveryPart = $derived(
    picture !== undefined && url !== null && lines.length + code.length > 0,
  );

  let naturalWidth = $state(0);
  let naturalHeight = $state(0);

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
  aria-label={slide.heading}
  class={[slide.slide, hasFigure && 'with-figure']}
  data-testid="slide"
  {@attach fit}
>
  <div class="content">
    <svelte:element this={tag} class="heading">{slide.heading}</svelte:element>
    <div
      class={[
        'body',
        picture && 'with-picture',
        isStacked && 'stacked',
        hasEveryPart && 'every-part',
      ]}
    >
      {#if lines.length + code.length > 0}
        <div class="words">
          {#if slide.slide === 'decision'}
            {#each lines as line, index (index)}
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
          {:else if slide.slide === 'summary' && lines.length > 1}
            <ul>
              {#each lines as line, index (index)}<li>{line}</li>{/each}
            </ul>
          {:else}
            {#each lines as line, index (index)}<p>{line}</p>{/each}
          {/if}
          {#if code.length > 0}
            <pre style:--ems={codeEms}>{code.join('\n')}</pre>
          {/if}
        </div>
      {/if}
      {#if picture !== undefined}
        <div class="picture">
          <img
            src={picture.data}
            alt={picture.description}
            decoding="sync"
            bind:naturalWidth
            bind:naturalHeight
            style:--ratio={naturalHeight > 0 ? naturalWidth / naturalHeight : 1}
          />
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
  .summary {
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
    container-type: inline-size;
    display: grid;
    flex: 1;
    gap: calc(8 * var(--unit));
    width: 100%;
  }
  ul {
    display: grid;
    gap: 0.5em;
    padding-left: 1.1em;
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
  li::marker {
    color: var(--accent);
  }
  /* Long lines first make the font smaller, and then wrap. */
  pre {
    padding: 0.6em 0.8em;
    border: 1px solid var(--socket);
    border-radius: 0.4em;
    background: var(--page);
    color: var(--ink);
    font-size: clamp(
      max(0.75 * var(--least, 0px), 20 * var(--unit)),
      100cqw / (var(--ems) + 2.5),
      28 * var(--unit)
    );
    font-variant-ligatures: none;
  }
  pre:not(:first-child) {
    margin-top: calc(12 * var(--unit));
  }
  /* The layout does not depend on the picture, so nothing moves when it has been decoded. */
  .picture {
    position: relative;
    container-type: inline-size;
    flex: 1;
    align-self: stretch;
    min-height: 25cqh;
  }
  img {
    position: absolute;
    inset: 0;
    height: min(100%, 100cqw / var(--ratio));
    max-width: 100%;
    margin: auto;
    object-fit: contain;
    /* A white backing for dark lines on a transparent background. */
    background: #fff;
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
    .picture {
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
