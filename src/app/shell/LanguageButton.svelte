<script lang="ts">
  import { page as t } from '../ui/messages/page';

  /** Shows the page in the other language; it names that one, in that one. */
  const { onlanguage }: { onlanguage: () => void } = $props();
</script>

<button
  type="button"
  onclick={onlanguage}
  lang={t().otherLanguageTag}
  aria-label={t().switchTo}
  title={t().switchTo}>{t().otherLanguage}</button
>
