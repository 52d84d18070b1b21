<script lang="ts">
  import { embed as t } from '../../features/embed/messages/embed';
  import type { EmbedUrl } from '../../features/embed/url';
  import { ownUrl, type Embedding } from './embedding.svelte';
  import { getRunContext } from '../../run/context';
  import { motionOf } from '../../run/motion';
  import { clockText } from '../../drawing/layout';
  import LegendButton from '../../ui/LegendButton.svelte';

  /** The last line of an embedded page: its title, the way to the page itself, and Play and the clock where no timeline has them. */
  const { embedding, language }: { embedding: Embedding; language: EmbedUrl['language'] } =
    $props();
  const { session, player } = getRunContext();
  const { run } = $derived(session);
</script>

<div class="foot">
  {#if run !== null && !embedding.has('timeline')}
    <button type="button" onclick={player.toggle}>{player.playing ? t().pause : t().play}</button>
    {#if session.moment !== null}
      <span class="clock">{clockText(motionOf(session.moment).elapsedMs, false)}</span>
    {/if}
  {/if}
  <h1>{run?.title ?? 'isrscope'}</h1>
  {#if run !== null && embedding.has('stage')}<LegendButton />{/if}
  <a href={ownUrl(embedding.hash, language)} target="_blank" rel="noopener" title={t().newTabHint}>
    {t().openInIsrscope}
  </a>
</div>

<style>
  .foot {
    grid-area: foot;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 14px;
    margin-top: auto;
    min-height: 32px;
    padding: 1px 14px;
    border-top: 1px solid var(--line);
    background: var(--surface);
    font-size: 13px;
  }
  h1 {
    flex: 1 1 80px;
    margin: 0;
    min-width: 0;
    color: var(--ink2);
    font-size: 13px;
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  .clock {
    font-family: var(--mono);
  }
  a {
    flex: none;
    padding: 4px 0;
    color: var(--accent);
  }
  @media (width < 1024px) {
    .foot a,
    .foot button {
      min-height: 44px;
    }
    .foot a {
      display: grid;
      place-items: center;
    }
  }
</style>
