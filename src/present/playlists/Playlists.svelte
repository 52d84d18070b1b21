<script lang="ts">
  import { getAbortSignal } from 'svelte';
  import t from '#texts/playlist';
  import { isLinkCode } from '#files/link-code';
  import { ACCEPTED_FILES, getFileOpener } from '#app/ui/file-opener';
  import { playlistStore, type SavedPlaylist } from './store.svelte';
  import { lengthText, problemText } from './labels';
  import { saveFile } from '#app/run/run-files';
  import PlaylistEditor from './PlaylistEditor.svelte';
  import SharedPlaylist from './SharedPlaylist.svelte';
  import ReadyMadeTalk from './ReadyMadeTalk.svelte';
  import TalkList from './TalkList.svelte';
  import { isTalkId } from '#content/talks/ids';
  import LoadFailure from '#app/ui/LoadFailure.svelte';
  import type { TalkStart } from '#lessons/playlist';
  import { getRunContext } from '#app/run/context';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import { readyMadeTalks, type Talk } from './ready-made';

  /** The ready-made talks and the user's playlists, or one of them, or a playlist from a link. */
  const {
    onpresent,
    id,
  }: {
    onpresent: (from: TalkStart) => void;
    /** The id of a talk or a saved playlist, or the code of a link. */ id: string | null;
  } = $props();
  const { session } = getRunContext();
  const openFiles = getFileOpener();
  const { catalogue } = $derived(session);
  const open = $derived(id === null ? null : playlistStore.find(id));
  /** Null while they load, and empty if they could not be loaded. */
  let talks = $state.raw<readonly Talk[] | null>(null);
  const talk = $derived(talks?.find((each) => each.id === id));

  // The talks load again in another language.
  $effect(() => {
    const signal = getAbortSignal();
    void readyMadeTalks()
      .catch(() => [])
      .then((loaded) => {
        if (!signal.aborted) talks = loaded;
      });
  });

  function goTo(next: string): void {
    location.hash = `#/playlists/${next}`;
  }

  /** A name that tells them apart, until they have their own. */
  function freeTitle(): string {
    const titles = new Set(playlistStore.kept.map(({ playlist }) => playlist?.title));
    for (let number = 1; ; number += 1) {
      const title = t().newTitle(number);
      if (!titles.has(title)) return title;
    }
  }

  function nameOf({ id: kept, playlist }: SavedPlaylist): string {
    return playlist?.title ?? kept;
  }
</script>

<div class="stack loose">
  {#if catalogue === null || savedWork.isLoading || talks === null}
    <p role="status">{t().loading}</p>
  {:else if talk !== undefined}
    <ReadyMadeTalk {talk} {catalogue} {onpresent} oncopied={goTo} />
  {:else if id !== null && isLinkCode(id)}
    {#key id}
      <SharedPlaylist {onpresent} {catalogue} code={id} onkept={goTo} />
    {/key}
  {:else if open !== null && open.playlist !== null}
    {#key open.id}
      <PlaylistEditor {onpresent} {catalogue} id={open.id} playlist={open.playlist} />
    {/key}
  {:else}
    {#if id !== null && open === null && !isTalkId(id)}
      <p class="error" role="alert">
        {t().notFound(id)}
      </p>
    {/if}
    {#if talks.length === 0}
      <LoadFailure />
    {:else}
      <TalkList {talks} {catalogue} {onpresent} />
    {/if}
    <h2>{t().ownHeading}</h2>
    <p>
      {t().introduction}
    </p>
    <ul class="stack">
      {#each playlistStore.kept as kept (kept.id)}
        <li class="card inline">
          {#if kept.playlist !== null}
            <a href={`#/playlists/${kept.id}`}>{nameOf(kept)}</a>
            <span class="muted">{lengthText(catalogue, kept.playlist)}</span>
            {#if playlistStore.statusOf(kept.id) === 'unsaved'}
              <span class="error">
                {t().unsaved}
              </span>
            {/if}
          {:else if kept.problem !== null}
            <span class="error">{t().unreadable(nameOf(kept), problemText(kept.problem))}</span>
            <button
              type="button"
              onclick={() => {
                saveFile(`${kept.id}.json`, kept.text);
              }}
            >
              {t().saveAsFile}
            </button>
            <button
              type="button"
              onclick={() => {
                playlistStore.remove(kept.id);
              }}
            >
              {t().delete}
            </button>
          {/if}
        </li>
      {:else}
        <li class="card inline">{t().noPlaylists}</li>
      {/each}
    </ul>
    <p class="inline loose">
      <button
        type="button"
        onclick={({ detail: clicks }) => {
          // The button stays while the talk is stored, so it also gets the second half of a double click.
          if (clicks < 2) void playlistStore.add({ title: freeTitle(), items: [] }).then(goTo);
        }}
      >
        {t().newPlaylist}
      </button>
      <label class="fine">
        {t().openFile}
        <input
          type="file"
          accept={ACCEPTED_FILES}
          onchange={(event) => {
            openFiles([...(event.currentTarget.files ?? [])]);
            event.currentTarget.value = '';
          }}
        />
      </label>
    </p>
  {/if}
</div>

<style>
  li {
    overflow-wrap: anywhere;
  }
  a {
    flex: auto;
    align-content: center;
    min-height: var(--row-height);
    font-weight: 600;
  }
  label {
    max-width: 100%;
  }
</style>
