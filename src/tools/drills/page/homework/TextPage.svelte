<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A column of text and forms under a heading. */
  const { title, children }: { title: string; children: Snippet } = $props();
</script>

<svelte:head><title>{title} · isrscope</title></svelte:head>

<div>
  <h1
    tabindex="-1"
    {@attach (heading: HTMLElement) => {
      heading.focus();
    }}
  >
    {title}
  </h1>
  {@render children()}
</div>

<style>
  div {
    max-width: 860px;
    margin-inline: auto;
    padding: var(--space-5) 14px var(--space-6);
    font-size: var(--text-m);
    overflow-wrap: anywhere;
  }
  h1 {
    margin: 0;
    font-size: var(--heading-l);
  }
  div :global {
    a {
      color: var(--accent);
    }
    h2 {
      margin: 0;
      font-size: var(--text-l);
    }
    .field {
      display: grid;
      gap: var(--space-1);
      margin-block: var(--space-4) var(--space-2);
      font-weight: 600;
    }
    .field > * {
      padding: var(--space-2) 10px;
      font-size: var(--text-m);
      font-weight: 400;
    }
    button {
      padding: var(--space-2) var(--space-4);
    }
    .note {
      color: var(--ink2);
    }
    .tasks {
      display: grid;
      gap: 10px;
      padding: 0;
      list-style: none;
    }
    .tasks > li {
      padding: var(--space-3) var(--space-4);
      border: 1px solid var(--line2);
      border-radius: var(--radius-l);
      background: var(--surface);
    }
    .tasks p {
      margin: var(--space-1) 0 0;
    }
  }
</style>
