<script lang="ts">
  import Bar from '#app/shell/Bar.svelte';
  import { shell as t } from '#app/shell/messages/shell';
  import { inPlayer } from '../links';

  /** The top bar of a page that works without a script. */
  const {
    root,
    translation,
    section,
  }: { root: string; translation: string | null; section: string | null } = $props();
</script>

<Bar home={root + inPlayer('')} current={section}>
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
