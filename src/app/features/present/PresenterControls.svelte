<script lang="ts">
  import { present as t } from './messages/present';
  import type { PresentAction } from './keys';
  import PresenterButtons from './PresenterButtons.svelte';

  /** The speaker's buttons: fixed places, and a small line that says what each will do. */
  const {
    back,
    next,
    black,
    zoomed,
    pointing,
    onact,
    onlaser,
  }: {
    back: string;
    next: string;
    black: boolean;
    zoomed: boolean;
    pointing: boolean;
    onact: (action: PresentAction) => void;
    onlaser: (on: boolean) => void;
  } = $props();
</script>

<PresenterButtons
  id="drive-title"
  title={t().controlsTitle}
  columns="minmax(0, 16fr) minmax(0, 21fr) repeat(4, minmax(0, 10fr))"
>
  <button
    type="button"
    onclick={() => {
      onact({ do: 'go', direction: -1 });
    }}
  >
    {t().previousButton} <small>PgUp · {back}</small>
  </button>
  <button
    type="button"
    class="primary"
    onclick={() => {
      onact({ do: 'go', direction: 1 });
    }}
  >
    {t().nextButton} <small>PgDn · {next}</small>
  </button>
  <button
    type="button"
    aria-pressed={black}
    onclick={() => {
      onact({ do: 'black' });
    }}
  >
    {t().blackoutButton} <small>{black ? t().endBlackoutShortcut : 'B'}</small>
  </button>
  <button
    type="button"
    aria-pressed={pointing}
    onclick={() => {
      onlaser(!pointing);
    }}
  >
    {t().laser} <small>{t().laserShortcut}</small>
  </button>
  <button
    type="button"
    aria-pressed={zoomed}
    onclick={() => {
      onact({ do: 'zoom' });
    }}
  >
    {t().zoom} <small>{zoomed ? t().zoomOutShortcut : 'Z'}</small>
  </button>
  <button
    type="button"
    onclick={() => {
      onact({ do: 'full' });
    }}
  >
    {t().fullScreen} <small>F</small>
  </button>
</PresenterButtons>
