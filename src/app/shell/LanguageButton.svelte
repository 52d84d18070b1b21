<script lang="ts">
  import { shell as t } from './messages/shell';
  import { getRunContext } from '../run/context';
  import { switchLanguage } from './actions';

  /** Switches to the other language, and is labelled in that language. */
  const context = getRunContext();
</script>

<button
  type="button"
  onclick={() => switchLanguage(context)}
  lang={t().otherLanguageTag}
  aria-label={t().switchTo}
  title={t().switchTo}>{t().otherLanguage}</button
>
