<script lang="ts">
  import { common as t } from './messages/common';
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
  class:wide={isWide}
  aria-labelledby="dialog-title"
  oncancel={(event) => {
    event.preventDefault();
    onclose();
  }}
  onclick={(event) => {
    if (event.target === event.currentTarget) onclose();
  }}
>
  <div class="body flow">
    <header>
      <h2 id="dialog-title">{title}</h2>
      <button type="button" aria-label={t().close} onclick={onclose}>×</button>
    </header>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    width: min(560px, calc(100vw - 24px));
    max-height: calc(100vh - 24px);
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
    color: var(--ink);
    padding: 0;
    overflow: auto;
  }
  .wide {
    width: min(1040px, calc(100vw - 24px));
  }
  dialog::backdrop {
    background: rgb(10 16 24 / 45%);
  }
  .body {
    padding: 14px 18px 18px;
  }
  header {
    display: flex;
    justify-content: space-between;
    align-items: center;
    margin-bottom: 10px;
  }
  h2 {
    font-size: var(--text-l);
    margin: 0;
  }
  header button {
    min-width: 32px;
    font-size: var(--text-xl);
    line-height: 1;
  }
</style>
