<script lang="ts">
  import { getAbortSignal } from 'svelte';
  import t from '#texts/playlist';
  import { isLinkCode } from '#files/link-code';
  import { ACCEPTED_FILES, getFileOpener } from '#app/ui/file-opener';
  import { playlistStore } from './store.svelte';
  import { lengthText, problemText } from './labels';
  import { saveFile } from '#app/run/run-files';
  import MyLessons from '#app/features/learn/MyLessons.svelte';
  import { OwnLessonList } from '#app/features/learn/own-lessons.svelte.ts';
  import EditButton from './EditButton.svelte';
  import { linkedPlaylist } from './linked-playlist';
  import { addNewTalk, addPlaylist } from './own-talk';
  import StoredTalkActions from './StoredTalkActions.svelte';
  import TalkPage from './TalkPage.svelte';
  import TalkList from './TalkList.svelte';
  import { isTalkId } from '#content/talks/ids';
  import LoadFailure from '#app/ui/LoadFailure.svelte';
  import type { TalkStart } from '#lessons/playlist';
  import { getRunContext } from '#app/run/context';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import { readyMadeTalks, type Talk } from './ready-made';

  /** The ready-made talks and the user's own, or one of them, or a talk from a link. */
  const {
    onpresent,
    id,
  }: {
    onpresent: (from: TalkStart) => void;
    /** The id of a talk or a saved playlist, or the code of a link. */ id: string | null;
  } = $props();
  const context = getRunContext();
  const { session } = context;
  const own = new OwnLessonList(context);
  const openFiles = getFileOpener();
  const { catalogue } = $derived(session);
  const code = $derived(id !== null && isLinkCode(id) ? id : null);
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

  async function copy(talkId: string): Promise<string> {
    return (await session.request({ type: 'copyLesson', id: talkId })).id;
  }
</script>

<!-- Another tab may have moved a talk to My lessons, which follows the catalogue. -->
<svelte:window onfocus={() => session.refreshCatalogue()} />

<div class="stack loose">
  {#if catalogue === null || savedWork.isLoading || talks === null}
    <p role="status">{t().loading}</p>
  {:else if talk !== undefined}
    <TalkPage id={talk.id} playlist={talk.playlist} hint={t().notesHint} {catalogue} {onpresent}>
      <EditButton label={t().copyAndEdit} add={() => copy(talk.id)} />
    </TalkPage>
  {:else if code !== null}
    {#await linkedPlaylist(session, code) then { playlist, problem }}
      {#if playlist === null}
        <p class="error" role="alert">
          {t().linkInvalid(problem === null ? '' : problemText(problem))}
        </p>
        <p><a href="#/playlists">{t().ownPlaylistsLink}</a></p>
      {:else}
        <TalkPage id={code} {playlist} hint={t().fromLink} {catalogue} {onpresent}>
          <EditButton label={t().saveInBrowser} add={() => addPlaylist(session, playlist)} />
        </TalkPage>
      {/if}
    {/await}
  {:else if open !== null && open.playlist !== null}
    {#key open.id}
      <TalkPage id={open.id} playlist={open.playlist} hint={t().editHint} {catalogue} {onpresent}>
        <StoredTalkActions id={open.id} playlist={open.playlist} />
      </TalkPage>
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
    <p class="inline loose">
      <EditButton label={t().newPlaylist} add={() => addNewTalk(session)} />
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
    {#if playlistStore.kept.length > 0}
      <ul class="stack">
        {#each playlistStore.kept as kept (kept.id)}
          <li class="card inline">
            {#if kept.playlist !== null}
              <a href={`#/playlists/${kept.id}`}>{kept.playlist.title}</a>
              <span class="muted">{lengthText(catalogue, kept.playlist)}</span>
            {:else if kept.problem !== null}
              <span class="error">{t().unreadable(kept.id, problemText(kept.problem))}</span>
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
        {/each}
      </ul>
    {/if}
    <MyLessons list={own} />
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
