<script lang="ts">
  import { playlist as t } from './messages/playlist';
  import type { Catalogue } from '../../../worker/protocol';
  import { sharedPlaylist, playlistStore } from './store.svelte';
  import { lengthText, problemText } from './labels';
  import PlaylistItems from './PlaylistItems.svelte';
  import PresentPlaylist from './PresentPlaylist.svelte';
  import type { PlaylistPosition } from '../present/window-messages';

  /** A playlist that came with a link: it can be presented, and is kept only when one wants it. */
  const {
    onpresent,
    catalogue,
    code,
    onkept,
  }: {
    onpresent: (from: PlaylistPosition) => void;
    catalogue: Catalogue;
    code: string;
    onkept: (id: string) => void;
  } = $props();
</script>

{#await sharedPlaylist(code) then { playlist, problem }}
  {#if playlist === null}
    <p class="bad" role="alert">
      {t().linkInvalid(problem === null ? '' : problemText(problem))}
    </p>
    <p><a href="#/playlists">{t().ownPlaylistsLink}</a></p>
  {:else}
    <h2 data-testid="playlist-title">{playlist.title}</h2>
    <p>{lengthText(catalogue, playlist)}</p>
    <p>{t().fromLink}</p>
    <p class="actions">
      <PresentPlaylist {onpresent} {catalogue} {playlist} />
      <button
        type="button"
        onclick={() => {
          onkept(playlistStore.add(playlist));
        }}>{t().saveInBrowser}</button
      >
    </p>
    <PlaylistItems {onpresent} {catalogue} {playlist} />
  {/if}
{/await}

<style>
  h2 {
    margin: 0 auto;
    font-size: 18px;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .bad {
    color: var(--bad);
    overflow-wrap: anywhere;
  }
  a {
    color: var(--accent);
  }
</style>
