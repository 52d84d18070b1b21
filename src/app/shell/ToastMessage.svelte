<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import t from '#texts/shell';
  import { getUiContext } from '../ui/context';

  /** Shows the toast. The next click outside it dismisses it. */
  const { toast } = getUiContext();
  let box = $state<HTMLElement>();
</script>

<!-- The capture phase comes before the click's own handler, which may show a new toast. -->
<svelte:window
  onclickcapture={({ target }: MouseEvent) => {
    if (target instanceof Node && box?.contains(target) === false) toast.dismiss();
  }}
/>

<div role="status" data-testid="message">
  {#if toast.text !== null}
    <div class="message" bind:this={box}>
      <span>{toast.text}</span>
      {#if toast.action !== null}
        <button type="button" onclick={toast.action.run}>
          {toast.action.label}
        </button>
      {/if}
      <button type="button" aria-label={t().closeMessage} onclick={toast.dismiss}><X /></button>
    </div>
  {/if}
</div>

<style>
  .message {
    position: fixed;
    z-index: 6;
    /* Over the title, between the bar's buttons: clear of stage and timeline. */
    inset: 2px 58px auto;
    margin-inline: 0 auto;
    display: flex;
    align-items: center;
    gap: 10px;
    width: max-content;
    max-width: min(420px, calc(100vw - 116px));
    padding: 2px var(--space-1) 2px 10px;
    border: 1px solid var(--accent);
    border-radius: var(--radius-l);
    background: var(--page);
    font-size: var(--text-xs);
    overflow-wrap: anywhere;
  }
  @media (width >= 1024px) {
    .message {
      inset: 7px min(560px, 100vw - 580px) auto auto;
      max-width: 560px;
    }
  }
  button {
    flex: none;
  }
</style>
