<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import { foreign } from '../../i18n/format';
  import type { Page } from './page.svelte';

  /** What a screen reader says once a frame rests: its sentence, its beat's narration, an open question. */
  const { page }: { page: Page } = $props();
  const { run, told } = $derived(page.session);
  const rests = $derived(
    !page.player.hurries && !page.player.moving && !page.player.dragging && page.place === null,
  );
</script>

<p class="visually-hidden" aria-live="polite" data-testid="spoken">
  {rests ? t().frame(page.toldIndex, told.current?.frame.sentence ?? '') : ''}
  <span lang={run && foreign(run.language)}>
    {rests ? page.narration : ''}
    {rests && page.blankAfter !== null ? page.question?.ask : ''}
  </span>
</p>
