<script lang="ts">
  import type { Snippet } from 'svelte';
  import { PAINTS, SKETCHES, type Paint } from './layout/sketches';

  /** An item of a `.cards` list: something to do, with a picture and a sentence. */
  interface Props {
    readonly sketch: keyof typeof SKETCHES;
    readonly title: string;
    readonly summary: string;
    readonly heading?: 'h2' | 'h3';
    /** Makes the whole card a link. A card with controls has `children` instead. */
    readonly href?: string;
    readonly children?: Snippet;
  }
  const { sketch, title, summary, heading = 'h2', href, children }: Props = $props();
</script>

<li>
  <svelte:element this={href === undefined ? 'div' : 'a'} class="card stack" {href}>
    <svg viewBox="0 0 160 100" aria-hidden="true">
      {#each Object.entries(SKETCHES[sketch]) as [paint, d] (paint)}
        <path {...PAINTS[paint as Paint]} {d} />
      {/each}
    </svg>
    <div>
      <svelte:element this={heading} class="title">{title}</svelte:element>
      <p class="muted">{summary}</p>
    </div>
    {#if children}<div class="controls stack">{@render children()}</div>{/if}
  </svelte:element>
</li>

<style>
  .card {
    grid-template-rows: auto 1fr;
    gap: var(--space-3);
    height: 100%;
    padding: var(--space-3);
  }
  .title {
    font-size: var(--text-xl);
  }
  a .title {
    color: var(--accent);
  }
  svg {
    width: 100%;
    max-height: 180px;
    padding: 4%;
    border-radius: var(--radius-m);
    background: var(--accent-bg);
    fill: none;
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  @media (width < 700px) {
    li,
    .controls {
      grid-column: 1 / -1;
    }
    .card {
      grid-template: auto / 96px minmax(0, 1fr);
      align-items: center;
    }
    .controls {
      grid-auto-flow: column;
      grid-auto-columns: minmax(0, 1fr);
      align-items: center;
    }
  }
</style>
