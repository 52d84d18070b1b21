<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Plus from '@lucide/svelte/icons/plus';
  import t from '#texts/editor';
  import type { Included, Offer, OfferKind } from '#worker/protocol/lessons';
  import { getRunContext } from '../../run/context';
  import CommandMenu from '../../sandbox/CommandMenu.svelte';
  import { callItem, type MenuItem } from '../../sandbox/menu-item';
  import { addPictures } from './add-pictures';
  import type { LessonEditor } from './editor.svelte';
  import IncludeDialog from './IncludeDialog.svelte';

  /** The buttons that write a document's parts, so that nobody has to know their syntax. */
  const { editor }: { editor: LessonEditor } = $props();
  const context = getRunContext();
  let menu = $state.raw<{ title: string; items: readonly MenuItem[]; anchor: DOMRect } | null>(
    null,
  );
  let isIncluding = $state(false);
  let picker: HTMLInputElement;

  function add(into: Offer['into'], placeholder: string, text: string): void {
    void editor.add({ name: placeholder, into, text, placeholder });
  }

  async function choose(kind: OfferKind, title: string, anchor: DOMRect): Promise<void> {
    const offers = await editor.offers(kind);
    const items = offers.map((offer) => callItem(offer.name, () => void editor.add(offer)));
    if (kind === 'challenge' && offers[0] !== undefined) await editor.add(offers[0]);
    else if (items.length > 0) menu = { title, items, anchor };
  }

  /** Safari does not focus a button that is clicked, and a menu returns the focus to where it was. */
  function anchorOf(button: HTMLElement): DOMRect {
    button.focus();
    return button.getBoundingClientRect();
  }

  function moreItems(anchor: DOMRect): readonly MenuItem[] {
    const { newSlide, newPoint, newNote, newTakeaway } = t();
    const offered = (kind: 'replay' | 'tryIt' | 'challenge') =>
      callItem(t()[kind], () => void choose(kind, t()[kind], anchor));
    return [
      ...(context.session.run?.commandTypes.includes('runUntil') === true
        ? [
            callItem(t().wait, () => {
              context.commands.runUntil(null);
            }),
          ]
        : []),
      callItem(t().slide, () => {
        add('next', newSlide, `## ${newSlide} {.slide}\n\n- ${newPoint}`);
      }),
      offered('replay'),
      callItem(t().include, () => (isIncluding = true)),
      callItem(t().picture, () => {
        picker.click();
      }),
      callItem(t().note, () => {
        add('step', newNote, `<!-- ${newNote} -->`);
      }),
      offered('tryIt'),
      callItem(t().takeaway, () => {
        add('takeaway', newTakeaway, `> Takeaway: ${newTakeaway}`);
      }),
      offered('challenge'),
      callItem(t().downloadMarkdown, () => void editor.download('markdown')),
      callItem(t().downloadJson, () => void editor.download('json')),
    ];
  }
</script>

<div>
  <button
    type="button"
    aria-label={t().add(t().stepButton)}
    onclick={() => {
      add('next', t().newStep, `## ${t().newStep}`);
    }}
  >
    <Plus />{t().stepButton}
  </button>
  <button
    type="button"
    aria-label={t().add(t().questionButton)}
    aria-haspopup="menu"
    onclick={({ currentTarget }) => choose('question', t().askAbout, anchorOf(currentTarget))}
  >
    <Plus />{t().questionButton}
  </button>
  <button
    type="button"
    aria-haspopup="menu"
    onclick={({ currentTarget }) => {
      const anchor = anchorOf(currentTarget);
      menu = { title: t().moreButton, items: moreItems(anchor), anchor };
    }}
  >
    <Ellipsis />{t().moreButton}
  </button>
</div>
<input
  type="file"
  accept="image/*"
  hidden
  bind:this={picker}
  onchange={({ currentTarget }) => {
    void addPictures(editor, [...(currentTarget.files ?? [])], context);
    currentTarget.value = '';
  }}
/>
{#if menu !== null}
  {#key menu}<CommandMenu {...menu} beside={false} onclose={() => (menu = null)} />{/key}
{/if}
{#if isIncluding}
  <IncludeDialog
    onadd={(name: string, include: Included) => void editor.add({ name, include })}
    onclose={() => (isIncluding = false)}
  />
{/if}

<style>
  div {
    display: flex;
    gap: var(--space-2);
  }
  button {
    flex: 1 1 auto;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 6px;
    min-height: 40px;
    padding-inline: var(--space-2);
    font-weight: 600;
  }
</style>
