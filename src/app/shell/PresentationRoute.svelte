<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import type { Page } from './page.svelte';
  import { isRecorded, isPresenterWindow } from '../ui/routes/window-url';

  /** One of the two windows of a talk, or what a recorder films: the address says which. */
  const { page }: { page: Page } = $props();
  const load = isRecorded()
    ? import('../features/video/RecordingView.svelte')
    : isPresenterWindow()
      ? import('../features/present/Presenter.svelte')
      : import('../features/present/AudienceView.svelte');
</script>

{#await load then { default: Window }}
  <Window {page} />
{:catch}
  <p role="alert">{t().thisPartOfThe}</p>
{/await}
