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
    padding: 24px 14px 40px;
    font-size: 15px;
    overflow-wrap: anywhere;
  }
  h1 {
    margin: 0;
    font-size: 28px;
  }
  div :global {
    a {
      color: var(--accent);
    }
    h2 {
      margin: 0;
      font-size: 17px;
    }
    .field {
      display: grid;
      gap: 4px;
      margin-block: 16px 8px;
      font-weight: 600;
    }
    .field > * {
      padding: 8px 10px;
      font-size: 15px;
      font-weight: 400;
    }
    button {
      padding: 8px 16px;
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
      padding: 12px 16px;
      border: 1px solid var(--line2);
      border-radius: 10px;
      background: var(--surface);
    }
    .tasks p {
      margin: 4px 0 0;
    }
  }
</style>
