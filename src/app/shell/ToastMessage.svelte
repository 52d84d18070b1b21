<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import type { Offer } from './controls.svelte';
  /** A short message that nobody has to answer: it goes with the next click beside it. Null shows none. */
  const {
    text,
    offer,
    onclose,
  }: { text: string | null; offer: Offer | null; onclose: () => void } = $props();
  let box = $state<HTMLElement>();
</script>

<!-- Before the click is handled, which may have something new to say. -->
<svelte:window
  onclickcapture={({ target }: MouseEvent) => {
    if (target instanceof Node && box?.contains(target) === false) onclose();
  }}
/>

<div role="status" data-testid="message">
  {#if text !== null}
    <div class="message" bind:this={box}>
      <span>{text}</span>
      {#if offer !== null}<button type="button" onclick={offer.act}>{offer.label}</button>{/if}
      <button type="button" aria-label={t().closeThisMessage} onclick={onclose}>×</button>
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
    padding: 3px 4px 3px 10px;
    border: 1px solid var(--accent);
    border-radius: 10px;
    background: var(--surface);
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  /* At the foot of the side panel, above the timeline: clear of the stage and of banners. */
  @media (width >= 1024px) {
    .message {
      inset: auto 8px 188px auto;
      max-width: 320px;
    }
  }
  button {
    flex: none;
  }
</style>
