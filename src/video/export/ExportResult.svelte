<script lang="ts">
  import { video as t } from '../messages/video';
  import { bytesText } from './plan';
  import type { ExportPhase } from './exporter.svelte';

  interface Props {
    readonly phase: Extract<ExportPhase, { kind: 'made' }>;
    readonly onagain: () => void;
    readonly onclose: () => void;
  }
  const { phase, onagain, onclose }: Props = $props();

  const names = $derived([
    t().videoFile,
    t().captionsFile,
    t().chaptersFile,
    t().chapterListFile,
    t().thumbnailFile,
  ]);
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
    <img src={video.url} alt={t().gifPreviewName} />
  {:else}
    <video src={video.url} controls muted aria-label={t().videoPreviewName}>
      {#each phase.files.slice(1, 3) as { url, name }, at (name)}
        <track
          kind={at === 0 ? 'captions' : 'chapters'}
          src={url}
          srclang="en"
          label={names[at + 1] ?? name}
        />
      {/each}
    </video>
  {/if}
{/if}
<ul>
  {#each phase.files as { name, url, bytes }, at (name)}
    <li>
      <a class:primary={at === 0} href={url} download={name} {@attach focusedIf(at === 0)}>
        {t().saveButton(phase.isGif ? t().gif : (names[at] ?? ''))}
      </a>
      <span>{name}, {bytesText(bytes)}</span>
    </li>
  {/each}
</ul>
<div class="buttons">
  <button type="button" onclick={onagain}>{t().exportAgainButton}</button>
  <button type="button" onclick={onclose}>{t().close}</button>
</div>

<style>
  img,
  video {
    display: block;
    width: 100%;
    aspect-ratio: 16 / 9;
    margin-bottom: 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    background: var(--bg);
  }
  ul {
    list-style: none;
    margin: 0 0 var(--space-3);
    padding: 0;
    display: grid;
    gap: 6px;
    font-size: var(--text-xs);
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
    min-width: 0;
  }
  span {
    min-width: 0;
    overflow-wrap: anywhere;
    color: var(--ink2);
  }
  a {
    flex: none;
    display: grid;
    place-items: center;
    min-width: 130px;
    min-height: 30px;
    padding: 0 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    color: var(--ink);
    text-decoration: none;
  }
  a.primary {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
  }
  .buttons {
    display: flex;
    gap: var(--space-2);
  }
  @media (width < 1024px) {
    a {
      min-height: 44px;
    }
  }
</style>
