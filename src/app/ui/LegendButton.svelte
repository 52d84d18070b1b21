<script lang="ts">
  import { getUiContext } from './context';
  import common from '#texts/common';

  /** Opens the legend. It is no part of the stage, so videos and pictures never show it. */
  const { dialogs } = getUiContext();
</script>

<button
  type="button"
  aria-haspopup="dialog"
  onclick={() => {
    dialogs.open({ kind: 'marks' });
  }}
>
  {common().legend}
</button>
