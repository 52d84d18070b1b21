<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import t from '#texts/common';
  import type { Snippet } from 'svelte';
  import { rememberFocus } from './keep-focus';

  interface Props {
    readonly title: string;
    readonly isWide?: boolean;
    readonly onclose: () => void;
    readonly children: Snippet;
  }
  const { title, isWide = false, onclose, children }: Props = $props();

  /** Asked for now: an input of the dialog takes the focus before the dialog is shown as one. */
  const giveBack = rememberFocus();

  /** The browser's own modal dialog: it keeps the focus inside and closes on Esc. */
  function modal(node: HTMLDialogElement): () => void {
    node.showModal();
    return () => {
      node.close();
      giveBack();
    };
  }
</script>

<dialog
  {@attach modal}
  class={['popup', { wide: isWide }]}
  aria-labelledby="dialog-title"
  oncancel={(event) => {
    event.preventDefault();
    onclose();
  }}
  onclick={(event) => {
    if (event.target === event.currentTarget) onclose();
  }}
>
  <div class="flow">
    <header class="inline">
      <h2 id="dialog-title">{title}</h2>
      <button type="button" aria-label={t().close} onclick={onclose}><X /></button>
    </header>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    width: min(560px, 100vw - 24px);
    max-height: calc(100vh - 24px);
    padding: 0;
    color: var(--ink);
  }
  .wide {
    width: min(1040px, 100vw - 24px);
  }
  dialog::backdrop {
    background: rgb(10 16 24 / 45%);
  }
  .flow {
    padding: var(--space-4);
  }
  h2 {
    flex: 1;
    min-width: 0;
    font-size: var(--text-l);
  }
  button {
    min-width: var(--row-height);
  }
</style>
