<script lang="ts">
  import t from '#texts/video';
  import { bytesText } from './plan';
  import type { ExportPhase } from './exporter.svelte';

  interface Props {
    readonly phase: Extract<ExportPhase, { kind: 'made' }>;
    readonly onagain: () => void;
    readonly onclose: () => void;
  }
  const { phase, onagain, onclose }: Props = $props();

  const video = $derived(phase.files[0]);

  /** The button that was pressed last is gone. */
  function focusedIf(first: boolean): (node: HTMLAnchorElement) => void {
    return (node) => {
      if (first) node.focus();
    };
  }
</script>

{#if video !== undefined}
  {#if phase.isGif}
    <img class="card flush" src={video.url} alt={t().gifPreviewName} />
  {:else}
    <video class="card flush" src={video.url} controls muted aria-label={t().videoPreviewName}>
      {#each phase.files as { kind, url } (kind)}
        {#if kind === 'captions' || kind === 'chapters'}
          <track {kind} src={url} srclang="en" label={t()[`${kind}File`]} />
        {/if}
      {/each}
    </video>
  {/if}
{/if}
{#if phase.fallbacks.includes('vp9')}
  <p class="card callout" role="status">{t().codecFallback}</p>
{/if}
<ul class="stack">
  {#each phase.files as { kind, name, url, bytes }, at (name)}
    <li class="option">
      <a
        class="button"
        class:primary={at === 0}
        href={url}
        download={name}
        {@attach focusedIf(at === 0)}
      >
        {t().saveButton(phase.isGif ? t().gif : t()[`${kind}File`])}
      </a>
      <span class="fine">{name}, {bytesText(bytes)}</span>
    </li>
  {/each}
</ul>
<div class="inline">
  <button type="button" onclick={onagain}>{t().exportAgainButton}</button>
  <button type="button" onclick={onclose}>{t().close}</button>
</div>

<style>
  img,
  video {
    display: block;
    width: 100%;
    aspect-ratio: 16 / 9;
  }
  a {
    flex: none;
    min-width: 130px;
  }
  span {
    overflow-wrap: anywhere;
  }
</style>
