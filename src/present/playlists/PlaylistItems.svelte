<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import t from '#texts/playlist';
  import { tick } from 'svelte';
  import {
    hasMoreThanText,
    isSlide,
    type Playlist,
    type PlaylistItem,
    type PlaylistSlide,
  } from '#lessons/playlist';
  import { PLAYLIST_ITEMS_MAX, PLAYLIST_NOTE_MAX } from './limits';
  import type { Catalogue } from '#worker/protocol/index';
  import { fitsFile, inserted, moved, noted, without, withSlide } from './edit';
  import { decisionProblem, itemName, itemProblem, playlistProblem, itemOrigin } from './labels';
  import LinkWarning from '#app/ui/LinkWarning.svelte';
  import { pageUrl } from '#app/ui/page-link';
  import { slideUrl } from '#files/slide-link';
  import { limitedReachOf, opensElsewhere } from '#input/link-reach';
  import SlideFields from './SlideFields.svelte';
  import SlidePreview from './SlidePreview.svelte';

  /** The items of a playlist in their order; with `onchange` they can be changed. */
  const {
    onpresent,
    catalogue,
    playlist,
    onchange = null,
  }: {
    onpresent: (item: number) => void;
    catalogue: Catalogue;
    playlist: Playlist;
    onchange?: ((playlist: Playlist) => void) | null;
  } = $props();
  const { items } = $derived(playlist);
  const isWhole = $derived(playlistProblem(catalogue, playlist) === null);
  const urls = $derived(
    items.map((item) => (isSlide(item) ? slideUrl(item.link, pageUrl()) : null)),
  );
  const localLinkAt = $derived(urls.findIndex((url) => url !== null && !opensElsewhere(url)));
  const limitedUrl = $derived(urls.find((url) => url !== null && limitedReachOf(url) !== null));
  let list = $state<HTMLElement | null>(null);

  /** The button that moved an item goes along with it, so that one can press it again. */
  async function move(at: number, by: -1 | 1): Promise<void> {
    onchange?.(moved(playlist, at, by));
    await tick();
    const buttons = rowAt(at + by)?.querySelectorAll<HTMLButtonElement>('.move');
    const [earlier, later] = buttons ?? [];
    const wanted = by === -1 ? earlier : later;
    (wanted?.disabled === true ? (by === -1 ? later : earlier) : wanted)?.focus();
  }

  /** The items removed so far, oldest first. The newest leaves a row with an Undo button in its place. */
  let removed = $state.raw<readonly { at: number; item: PlaylistItem }[]>([]);
  const lastRemoved = $derived(removed.at(-1));
  const undoRowAt = $derived(lastRemoved && Math.min(lastRemoved.at, items.length));
  const isFull = $derived(items.length >= PLAYLIST_ITEMS_MAX);

  function rowAt(at: number): Element | undefined {
    return list?.querySelectorAll('.entry')[at];
  }

  async function remove(at: number, item: PlaylistItem): Promise<void> {
    removed = [...removed, { at, item }];
    onchange?.(without(playlist, at));
    await tick();
    list?.querySelector<HTMLElement>('.undo')?.focus();
  }

  async function undo(at: number, item: PlaylistItem): Promise<void> {
    if (isFull) return;
    removed = removed.slice(0, -1);
    onchange?.(inserted(playlist, at, item));
    await tick();
    rowAt(at)?.querySelector<HTMLElement>('.remove')?.focus();
  }
</script>

{#snippet undoRow(at: number)}
  {#if lastRemoved !== undefined && undoRowAt === at}
    {const { item } = $derived(lastRemoved)}
    {const name = $derived(itemName(catalogue, item))}
    <li class="card muted">
      {isSlide(item) ? t().slideRemoved(name) : t().itemRemoved(name)}
      <button
        type="button"
        class="undo"
        aria-label={t().undoRemovalOf(name)}
        aria-disabled={isFull}
        onclick={() => void undo(at, item)}
      >
        {t().undoRemoval}
      </button>
    </li>
  {/if}
{/snippet}

{#if localLinkAt >= 0}
  <p>{t().localLink(localLinkAt + 1)}</p>
{:else if limitedUrl}
  <LinkWarning url={limitedUrl} />
{/if}
<ol class="stack" bind:this={list} data-testid="playlist-items">
  {#each items as item, at (at)}
    {const problem = $derived(itemProblem(catalogue, item) ?? decisionProblem(items, at))}
    {const label = $derived(itemName(catalogue, item))}
    {const name = $derived(t().item(at + 1, label))}
    {@render undoRow(at)}
    <li class={['entry card', { slide: isSlide(item) }]}>
      <span class="fine">{at + 1}</span>
      <span class="what inline">
        <b>{label}</b>
        <span class="fine">{itemOrigin(catalogue, item)}</span>
        {#if problem !== null}<span class="error">{problem}</span>{/if}
      </span>
      <span class="tools inline">
        {#if onchange !== null}
          <button
            type="button"
            class="move"
            disabled={at === 0}
            aria-label={t().moveUp(name)}
            onclick={() => void move(at, -1)}
          >
            ↑
          </button>
          <button
            type="button"
            class="move"
            disabled={at === items.length - 1}
            aria-label={t().moveDown(name)}
            onclick={() => void move(at, 1)}
          >
            ↓
          </button>
          <button
            type="button"
            class="remove"
            aria-label={t().remove(name)}
            onclick={() => void remove(at, item)}
          >
            <X />
          </button>
        {/if}
        <button
          type="button"
          disabled={!isWhole}
          aria-label={t().presentFrom(name)}
          title={t().presentFromHere}
          onclick={() => {
            onpresent(at);
          }}
        >
          ▸
        </button>
      </span>
      {#if isSlide(item) && onchange !== null}
        <div>
          <SlideFields
            slide={item}
            number={at + 1}
            fits={(slide: PlaylistSlide) => fitsFile(withSlide(playlist, at, slide))}
            onchange={(slide: PlaylistSlide) => {
              onchange(withSlide(playlist, at, slide));
            }}
          />
        </div>
        <small aria-hidden="true">{t().noteField}</small>
      {:else if isSlide(item)}
        {#if item.text !== ''}<p class="text">{item.text}</p>{/if}
        {#if hasMoreThanText(item)}
          <div><SlidePreview slide={item} /></div>
        {/if}
      {/if}
      {#if onchange !== null}
        <textarea
          rows="2"
          maxlength={PLAYLIST_NOTE_MAX}
          aria-label={t().noteLabel(name)}
          placeholder={isSlide(item) ? t().slideNotePlaceholder : t().notePlaceholder}
          value={item.note}
          oninput={(event) => {
            onchange(noted(playlist, at, event.currentTarget.value));
          }}
        ></textarea>
      {:else if item.note !== ''}
        <p>{item.note}</p>
      {/if}
    </li>
  {:else}
    <li class="card muted">{t().emptyPlaylist}</li>
  {/each}
  {@render undoRow(items.length)}
</ol>

<style>
  .text {
    font-weight: 600;
  }
  .entry {
    display: grid;
    grid-template-columns: 28px minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-1) var(--space-2);
    padding-block: var(--space-2);
    overflow-wrap: anywhere;
  }
  .slide {
    box-shadow: inset 3px 0 0 var(--accent);
  }
  .what {
    row-gap: 0;
  }
  .tools button {
    min-width: var(--row-height);
    padding: 0;
  }
  .tools ~ * {
    grid-column: 2 / -1;
  }
  p {
    white-space: pre-wrap;
  }
  @media (width < 700px) {
    .tools {
      grid-column: 2 / -1;
    }
  }
</style>
