<script lang="ts">
  import t from '#texts/playlist';
  import type { Catalogue } from '#worker/protocol/index';
  import { getRunContext } from '#app/run/context';
  import { linkedPlaylist } from './linked-playlist';
  import { playlistStore } from './store.svelte';
  import { lengthText, problemText } from './labels';
  import PlaylistItems from './PlaylistItems.svelte';
  import PresentPlaylist from './PresentPlaylist.svelte';
  import type { TalkStart } from '#lessons/playlist';

  /** A playlist that came with a link: it can be presented, and is kept only when one wants it. */
  const {
    onpresent,
    catalogue,
    code,
    onkept,
  }: {
    onpresent: (from: TalkStart) => void;
    catalogue: Catalogue;
    code: string;
    onkept: (id: string) => void;
  } = $props();
  const { session } = getRunContext();

  async function save({ detail: clicks }: MouseEvent): Promise<void> {
    if (clicks > 1) return;
    const { playlist } = await linkedPlaylist(session, code, { keep: true });
    if (playlist !== null) onkept(await playlistStore.add(playlist));
  }
</script>

{#await linkedPlaylist(session, code, { keep: false }) then { playlist, problem }}
  {#if playlist === null}
    <p class="error" role="alert">
      {t().linkInvalid(problem === null ? '' : problemText(problem))}
    </p>
    <p><a href="#/playlists">{t().ownPlaylistsLink}</a></p>
  {:else}
    <h2 data-testid="playlist-title">{playlist.title}</h2>
    <p>{lengthText(catalogue, playlist)}</p>
    <p>{t().fromLink}</p>
    <p class="inline">
      <PresentPlaylist id={code} {onpresent} {catalogue} {playlist} />
      <button type="button" onclick={save}>{t().saveInBrowser}</button>
    </p>
    <PlaylistItems
      onpresent={(item: number) => {
        onpresent({ talkId: code, item });
      }}
      {catalogue}
      {playlist}
    />
  {/if}
{/await}
