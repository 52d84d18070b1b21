<script lang="ts">
  import { playlist as t } from './messages/playlist';
  import { PLAYLIST_BYTES_MAX } from './limits';
  import { isLinkCode } from './link-code';
  import { savedPlaylist, playlistStore, type SavedPlaylist } from './store.svelte';
  import { problemText } from './labels';
  import { saveFile } from '../../run/run-files';
  import PlaylistEditor from './PlaylistEditor.svelte';
  import SharedPlaylist from './SharedPlaylist.svelte';
  import type { PlaylistPosition } from '../present/window-messages';
  import { getRunContext } from '../../run/context';

  /** The playlists of this browser, one of them, or one that came with a link. */
  const {
    onpresent,
    id,
  }: {
    onpresent: (from: PlaylistPosition) => void;
    /** Of a kept one, or a link's code. */ id: string | null;
  } = $props();
  const { session } = getRunContext();
  const { catalogue } = $derived(session);
  const open = $derived(id === null ? null : playlistStore.find(id));
  /** Why the last file was not opened. */
  let refused = $state<string | null>(null);

  function goTo(next: string): void {
    location.hash = `#/playlists/${next}`;
  }

  async function openFile(file: File): Promise<void> {
    refused = null;
    if (file.size > PLAYLIST_BYTES_MAX) {
      refused = t().fileIsTooLarge(file.name, file.size, PLAYLIST_BYTES_MAX);
      return;
    }
    const { playlist, problem } = savedPlaylist('', await file.text());
    if (playlist !== null) goTo(playlistStore.add(playlist));
    else if (problem !== null) refused = t().fileProblem(file.name, problemText(problem));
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

<svelte:window onstorage={playlistStore.read} />

{#if catalogue === null}
  <p role="status">{t().loading}</p>
{:else if id !== null && isLinkCode(id)}
  {#key id}
    <SharedPlaylist {onpresent} {catalogue} code={id} onkept={goTo} />
  {/key}
{:else if open !== null && open.playlist !== null}
  {#key open.id}
    <PlaylistEditor {onpresent} {catalogue} id={open.id} playlist={open.playlist} />
  {/key}
{:else}
  {#if id !== null && open === null}
    <p class="bad" role="alert">
      {t().thereIsNoPlaylist(id)}
    </p>
  {/if}
  <p>
    {t().beatsOfScenarios}
  </p>
  {#if refused !== null}
    <p class="bad" role="alert">{t().nothingWasChanged(refused)}</p>
  {/if}
  <ul>
    {#each playlistStore.kept as kept (kept.id)}
      <li>
        {#if kept.problem === null}
          <a href={`#/playlists/${kept.id}`}>{nameOf(kept)}</a>
          <span>{t().beats(kept.playlist?.items.length ?? 0)}</span>
        {:else}
          <span class="bad">{t().cannotBeRead(nameOf(kept), problemText(kept.problem))}</span>
          <button
            type="button"
            onclick={() => {
              saveFile(`${kept.id}.json`, kept.text);
            }}>{t().saveAsAFile}</button
          >
          <button
            type="button"
            onclick={() => {
              playlistStore.remove(kept.id);
            }}>{t().delete}</button
          >
        {/if}
      </li>
    {:else}
      <li>{t().noneYet}</li>
    {/each}
  </ul>
  <p class="make">
    <button
      type="button"
      class="primary"
      onclick={() => {
        goTo(playlistStore.add({ title: freeTitle(), items: [] }));
      }}>{t().newPlaylist}</button
    >
    <label>
      {t().openAPlaylistFile}
      <input
        type="file"
        accept=".json,application/json"
        onchange={(event) => {
          const file = event.currentTarget.files?.[0];
          if (file !== undefined) void openFile(file);
          event.currentTarget.value = '';
        }}
      />
    </label>
  </p>
{/if}

<style>
  p {
    max-width: 90ch;
  }
  ul {
    list-style: none;
    margin: 16px auto;
    padding: 0;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    min-height: 44px;
    padding: 6px 14px;
    margin-bottom: 6px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--surface);
  }
  a {
    flex: 1 1 auto;
    padding-block: 8px;
    color: var(--accent);
    font-weight: 700;
  }
  span {
    color: var(--ink2);
    overflow-wrap: anywhere;
  }
  .bad {
    color: var(--bad);
  }
  .make {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px 24px;
  }
  label {
    font-size: 13px;
    color: var(--ink2);
  }
  input {
    max-width: 100%;
  }
</style>
