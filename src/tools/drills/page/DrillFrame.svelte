<script lang="ts">
  import type { Snippet } from 'svelte';

  /** The page around a drill or a replay: its title, and the way back. */
  interface Props {
    readonly title: string;
    readonly detail?: string;
    /** An embed has none. */
    readonly back?: { readonly href: string; readonly label: string };
    readonly children: Snippet;
  }
  const { title, detail = '', back, children }: Props = $props();
</script>

<svelte:head><title>{title} · isrscope</title></svelte:head>

<div>
  <header>
    <h1
      tabindex="-1"
      {@attach (heading: HTMLElement) => {
        // An embed must not take the focus from its host.
        if (back !== undefined) heading.focus();
      }}
    >
      {title}
    </h1>
    <span>{detail}</span>
    {#if back !== undefined}<a href={back.href}>{back.label}</a>{/if}
  </header>
  {@render children()}
</div>

<style>
  div {
    max-width: 1800px;
    margin-inline: auto;
    padding: 6px clamp(10px, 2vw, 24px) 12px;
    font-size: var(--text-m);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
    margin-bottom: 6px;
  }
  h1 {
    margin: 0;
    outline: none;
    font-size: var(--text-l);
    overflow-wrap: anywhere;
  }
  span {
    flex: 1 1 auto;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  div :global(a) {
    color: var(--accent);
  }
</style>
