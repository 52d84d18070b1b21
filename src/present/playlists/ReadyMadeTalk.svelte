<script lang="ts">
  import type { Catalogue } from '#worker/protocol/index';
  import type { TalkStart } from '#lessons/playlist';
  import { lengthText } from './labels';
  import t from '#texts/playlist';
  import PlaylistItems from './PlaylistItems.svelte';
  import PresentPlaylist from './PresentPlaylist.svelte';
  import { playlistStore } from './store.svelte';
  import type { Talk } from './ready-made';

  interface Props {
    readonly talk: Talk;
    readonly catalogue: Catalogue;
    readonly onpresent: (from: TalkStart) => void;
    readonly oncopied: (id: string) => void;
  }
  const { talk, catalogue, onpresent, oncopied }: Props = $props();
  const { id, playlist } = $derived(talk);

  function present(item: number): void {
    onpresent({ talkId: id, item });
  }
</script>

<p><a href="#/playlists">{t().allPlaylists}</a></p>
<h2 {id} tabindex="-1" data-testid="playlist-title">{playlist.title}</h2>
<p>{lengthText(catalogue, playlist)}</p>
<p class="inline">
  <PresentPlaylist {id} {onpresent} {catalogue} {playlist} />
  <button
    type="button"
    onclick={({ detail: clicks }) => {
      // The button stays while the copy is stored, so it also gets the second half of a double click.
      if (clicks < 2)
        void playlistStore
          .add({ ...playlist, title: t().copyTitle(playlist.title) })
          .then(oncopied);
    }}
  >
    {t().copyAndEdit}
  </button>
</p>
<p class="muted">{t().notesHint}</p>
<PlaylistItems onpresent={present} {catalogue} {playlist} />
