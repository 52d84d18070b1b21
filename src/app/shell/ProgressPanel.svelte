<script lang="ts">
  import { onMount } from 'svelte';
  import type { LongTask } from '../run/simulator';
  import { rememberFocus } from '../ui/keep-focus';
  import common from '#texts/common';
  import t from '#texts/progress-panel';

  /** The progress of one long task, and the button that cancels it. */
  const { progress }: { progress: LongTask } = $props();

  /** A task that ends sooner than this after its first report is never shown. */
  const DELAY_MS = 600;
  let isShown = $state(false);
  let isCancelling = $state(false);

  onMount(() => {
    const timer = setTimeout(() => (isShown = true), DELAY_MS);
    return () => {
      clearTimeout(timer);
    };
  });

  function cancel(): void {
    isCancelling = true;
    progress.controller.abort();
  }

  /** Leaves the focus and the page alone, except above a modal dialog, which would block Cancel. */
  function open(node: HTMLDialogElement): (() => void) | undefined {
    if (document.querySelector('dialog:modal') === null) {
      node.open = true;
      return undefined;
    }
    const restoreFocus = rememberFocus();
    node.showModal();
    return () => {
      node.close();
      restoreFocus();
    };
  }

  function keydown(event: KeyboardEvent): void {
    if (!isShown || event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    cancel();
  }
</script>

<svelte:window onkeydowncapture={keydown} />

{#if isShown}
  <dialog {@attach open} aria-labelledby="progress-activity" data-testid="progress">
    <p id="progress-activity" role="alert">{isCancelling ? t().cancelling : progress.activity}</p>
    {#if progress.share === null}
      <progress aria-labelledby="progress-activity"></progress>
    {:else}
      <progress aria-labelledby="progress-activity" value={progress.share}></progress>
      <span aria-hidden="true">{t().percent(Math.floor(100 * progress.share))}</span>
    {/if}
    <button type="button" aria-keyshortcuts="Escape" onclick={cancel}>{common().cancel}</button>
  </dialog>
{/if}

<style>
  dialog[open] {
    position: fixed;
    z-index: 20;
    /* Within the top bar, so that the stage stays in view. */
    inset: 2px 0 auto;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    width: min(480px, calc(100vw - 24px));
    margin: 0 auto;
    height: 48px;
    padding: 0 var(--space-1) 0 var(--space-3);
    border: 1px solid var(--accent);
    border-radius: var(--radius-l);
    background: var(--page);
    color: var(--ink);
  }
  p {
    font-weight: 600;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  progress {
    flex: 1;
    min-width: 40px;
    accent-color: var(--accent);
  }
  button {
    flex: none;
  }
  span {
    min-width: 4ch;
    color: var(--ink2);
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
</style>
