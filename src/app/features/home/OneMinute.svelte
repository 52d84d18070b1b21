<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import { ONE_MINUTE } from '#content/one-minute';
  import { chosen } from '#i18n/texts';
  import { articlePath } from '#input/article-path';
  import t from '#texts/home';

  /** The place of the home page's player. It has its size from the start, so that nothing moves when that arrives. */
  const { children }: { children?: Snippet } = $props();
</script>

<section aria-labelledby="one-minute-heading" data-testid="one-minute">
  <div class="inline spread">
    <h2 id="one-minute-heading">{t().oneMinuteHeading}</h2>
    <a href="./{articlePath(ONE_MINUTE, chosen().language)}">
      {t().oneMinuteArticle}
      <ChevronRight />
    </a>
  </div>
  <figure class={['card flush', { empty: children === undefined }]}>{@render children?.()}</figure>
</section>

<style>
  a {
    line-height: 44px;
  }
  figure {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: clamp(300px, 100dvh - 100px, 650px);
    contain: strict;
  }
  :global(html:not([data-script])) .empty {
    display: none;
  }
  @media (width < 700px) and (orientation: portrait) {
    figure {
      height: clamp(600px, 100svh - 96px, 740px);
      margin-inline: calc(50% - 50vw);
      border-inline: 0;
      border-radius: 0;
    }
  }
</style>
