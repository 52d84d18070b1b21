<script lang="ts">
  import t from '#texts/playlist';
  import { tick } from 'svelte';
  import {
    hasNotes,
    SLIDE_KINDS,
    type Playlist,
    type PlaylistItem,
    type TalkStart,
    type PlaylistSlide,
  } from '#lessons/playlist';
  import { lastingItems, playlistCodeOf, playlistFileOf } from './carried-lessons';
  import { PLAYLIST_ITEMS_MAX, TITLE_LENGTH_MAX } from './limits';
  import { fileNameOf } from '#i18n/file-name';
  import { paragraph } from '#i18n/words';
  import type { Catalogue } from '#worker/protocol/index';
  import { linkWarning, pageLink } from '#app/ui/page-link';
  import { copyToClipboard } from '#app/ui/clipboard';
  import { titled, withItems, withNewSlide } from './edit';
  import { lengthText, slideKindName } from './labels';
  import { LONG_LINK } from '#input/share-code';
  import { playlistStore } from './store.svelte';
  import { saveFile } from '#app/run/run-files';
  import PlaylistAdd from './PlaylistAdd.svelte';
  import PlaylistItems from './PlaylistItems.svelte';
  import PresentPlaylist from './PresentPlaylist.svelte';
  import { getRunContext } from '#app/run/context';

  /** A playlist of this browser; each change is kept at once. */
  const {
    onpresent,
    catalogue,
    id,
    playlist,
  }: {
    onpresent: (from: TalkStart) => void;
    catalogue: Catalogue;
    id: string;
    playlist: Playlist;
  } = $props();
  const { session, notify } = getRunContext();
  const { run } = $derived(session);
  const status = $derived(playlistStore.statusOf(id));
  /** Deleting asks once more, in its own place. */
  let deleting = $state(false);
  /** The link, where the browser did not let it be copied. */
  let link = $state<string | null>(null);
  /** Whether the next link carries the notes. Each link needs its own tick. */
  let withNotes = $state(false);
  /** The title as it is being typed. The saved one is trimmed, and is never empty. */
  let typed = $state.raw<{ id: string; title: string } | null>(null);

  function change(next: Playlist): void {
    link = null;
    playlistStore.put(id, next);
  }

  let list = $state<HTMLElement>();
  const isFull = $derived(playlist.items.length >= PLAYLIST_ITEMS_MAX);

  /** The new slide's heading gets the focus, so that one can type over it. */
  async function addSlide(kind: PlaylistSlide['slide']): Promise<void> {
    const heading = kind === 'summary' ? t().newSummaryHeading : t().newSectionHeading;
    change(withNewSlide(playlist, kind, heading));
    await tick();
    const input = [...(list?.querySelectorAll<HTMLInputElement>('.slide-heading') ?? [])].at(
      kind === 'title' ? 0 : -1,
    );
    input?.focus();
    input?.select();
  }

  async function download(): Promise<void> {
    saveFile(fileNameOf(playlist.title, 'playlist.json'), await playlistFileOf(session, playlist));
    playlistStore.markDownloaded(id);
  }

  async function copyLink(): Promise<void> {
    const sending = { withNotes };
    const code = await playlistCodeOf(session, playlist, sending);
    const url = pageLink(`#/playlists/${code}`);
    const isCopied = await copyToClipboard(url);
    const warning = url.length > LONG_LINK ? [t().longLinkWarning] : [];
    link = isCopied ? null : url;
    withNotes = false;
    notify(
      paragraph([
        isCopied ? t().linkCopied : t().copyLinkManually,
        ...(hasNotes(playlist) ? [sending.withNotes ? t().linkHasNotes : t().linkHasNoNotes] : []),
        ...linkWarning(url),
        ...warning,
      ]),
    );
  }
</script>

<p><a href="#/playlists">{t().allPlaylists}</a></p>
<label class="field">
  {t().title}
  <input
    value={typed?.id === id ? typed.title : playlist.title}
    maxlength={TITLE_LENGTH_MAX}
    oninput={({ currentTarget }) => {
      typed = { id, title: currentTarget.value };
      change(titled(playlist, typed.title));
    }}
    onblur={() => (typed = null)}
  />
</label>
{#if status === 'unsaved'}
  <p class="callout error" role="alert">
    {t().saveFailed}
  </p>
{/if}
<p class="inline">
  <PresentPlaylist {id} {onpresent} {catalogue} {playlist} />
  <span class="inline sharing" role="group" aria-labelledby="copy-talk-link">
    <button id="copy-talk-link" type="button" onclick={() => session.attempt(copyLink)}>
      {t().copyLink}
    </button>
    {#if hasNotes(playlist)}
      <label class="option">
        <input type="checkbox" bind:checked={withNotes} />
        {t().withNotes}
      </label>
    {/if}
  </span>
  <button type="button" onclick={() => session.attempt(download)}>{t().saveAsFile}</button>
  {#if deleting}
    <button
      type="button"
      onclick={() => {
        location.hash = '#/playlists';
        playlistStore.remove(id);
      }}
    >
      {t().confirmDelete}
    </button>
    <button
      type="button"
      onclick={() => {
        deleting = false;
      }}
    >
      {t().cancelDelete}
    </button>
  {:else}
    <button
      type="button"
      onclick={() => {
        deleting = true;
      }}
    >
      {t().askToDelete}
    </button>
  {/if}
</p>
{#if link !== null}
  <p class="field"><input aria-label={t().linkLabel} readonly value={link} /></p>
{/if}
<p class="fine"><span>{lengthText(catalogue, playlist)}</span> · <span>{t()[status]}</span></p>
<div bind:this={list}>
  {#key id}
    <PlaylistItems
      onpresent={(item: number) => {
        onpresent({ talkId: id, item });
      }}
      {catalogue}
      {playlist}
      onchange={change}
    />
  {/key}
</div>
<p class="inline" role="group" aria-labelledby="add-slide">
  <b id="add-slide">{t().addSlide}</b>
  {#each SLIDE_KINDS as kind (kind)}
    <button type="button" disabled={isFull} onclick={() => void addSlide(kind)}>
      {slideKindName(kind)}
    </button>
  {/each}
</p>
<PlaylistAdd
  {catalogue}
  start={run?.scenarioId ?? null}
  room={PLAYLIST_ITEMS_MAX - playlist.items.length}
  onadd={(items: readonly PlaylistItem[]) => {
    void session.attempt(async () => {
      const added = await lastingItems(session, items);
      change(withItems(playlist, added));
    });
  }}
/>

<style>
  /* The option belongs to the button before it, and not to the next one. */
  .sharing:has(label) {
    margin-inline-end: var(--space-4);
  }
  /* The change that failed may be far down the list. */
  .error {
    position: sticky;
    top: 0;
    z-index: 1;
  }
</style>
