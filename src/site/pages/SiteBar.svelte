<script lang="ts">
  import Bar from '../../app/shell/Bar.svelte';
  import { shell as t } from '../../app/shell/messages/shell';
  import { contentTitle } from '../../app/ui/routes/content-pages';
  import { SANDBOX_HASH } from '../../app/ui/routes/route';
  import { toolLinks } from '../../input/tool';
  import { contents, inPlayer } from '../links';

  /** The top bar of a page that works without a script. */
  const { root, translation }: { root: string; translation: string | null } = $props();
</script>

<Bar home={root + inPlayer('')}>
  {#snippet navigation()}
    <a href={root + contents()} aria-current="true">{t().learn}</a>
    <a href={SANDBOX_HASH}>{t().sandbox}</a>
    <a href="#/library">{contentTitle('library')}</a>
    {#each toolLinks('cluster') as { page, title } (page)}
      <a class="tool" href="#/{page}">{title}</a>
    {/each}
  {/snippet}
  {#if translation !== null}
    {@const tag = t().otherLanguageTag}
    <a class="language" href={root + translation} lang={tag} hreflang={tag}>
      {t().otherLanguageName}
    </a>
  {/if}
</Bar>

<style>
  .language {
    margin-left: auto;
    padding: var(--space-3) 6px;
    color: var(--ink2);
  }
</style>
