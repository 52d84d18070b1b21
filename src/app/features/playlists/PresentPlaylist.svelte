<script lang="ts">
  import { playlist as t } from './messages/playlist';
  import type { Playlist, PlaylistPosition } from '../../../lessons/playlist';
  import type { Catalogue } from '../../../worker/protocol';
  import { playlistProblem } from './labels';

  /** Presents a playlist from its first step. */
  const {
    onpresent,
    catalogue,
    playlist,
  }: { onpresent: (from: PlaylistPosition) => void; catalogue: Catalogue; playlist: Playlist } =
    $props();
  const problem = $derived(playlistProblem(catalogue, playlist));
</script>

<button
  type="button"
  class="primary"
  disabled={problem !== null}
  onclick={() => {
    onpresent({ playlist, item: 0 });
  }}>{t().present}</button
>
{#if problem !== null}<span>{problem}</span>{/if}

<style>
  span {
    align-self: center;
    color: var(--ink2);
    font-size: 13px;
  }
</style>
