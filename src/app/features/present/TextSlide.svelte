<script lang="ts">
  import { slideLines, type PlaylistSlide } from '../../../lessons/playlist';
  import { isCrowded } from './layout/text-size';

  /** A title, section or summary slide. It fills its parent, and `--u` is one pixel of a 1280x720 screen. */
  const { slide, tag }: { slide: PlaylistSlide; tag: 'h1' | 'h2' } = $props();
  const lines = $derived(slideLines(slide));
</script>

<!-- On a small screen a slide may scroll, also by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section
  tabindex="0"
  aria-label={slide.heading}
  class={[slide.slide, isCrowded(slide.heading, lines) && 'crowded']}
  data-testid="slide"
>
  <svelte:element this={tag} class="heading">{slide.heading}</svelte:element>
  {#if slide.slide === 'summary' && lines.length > 1}
    <ul>
      {#each lines as line, index (index)}<li>{line}</li>{/each}
    </ul>
  {:else}
    {#each lines as line, index (index)}<p>{line}</p>{/each}
  {/if}
</section>

<style>
  section {
    --heading: 56;
    --text: 32;
    display: grid;
    align-content: safe center;
    gap: calc(8 * var(--u));
    box-sizing: border-box;
    height: 100%;
    padding: calc(24 * var(--u)) 8%;
    overflow: auto;
    overflow-wrap: anywhere;
    background: var(--bg);
    color: var(--ink2);
    font-size: max(var(--least, 0px), var(--text) * var(--u));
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
  .crowded {
    --heading: 36;
    --text: 24;
  }
  .heading {
    margin: 0 0 calc(16 * var(--u));
    color: var(--ink);
    font-size: calc(var(--heading) * var(--u));
    font-weight: 700;
    line-height: 1.15;
    text-wrap: balance;
  }
  .title .heading {
    color: inherit;
  }
  .heading::after {
    content: '';
    display: block;
    width: calc(96 * var(--u));
    margin-top: calc(20 * var(--u));
    border-top: calc(6 * var(--u)) solid var(--accent);
  }
  .title .heading::after {
    border-color: currentcolor;
  }
  p,
  ul {
    margin: 0;
  }
  ul {
    display: grid;
    gap: 0.5em;
    padding-left: 1.1em;
  }
  li::marker {
    color: var(--accent);
  }
</style>
