<script lang="ts">
  /** Places to go, each with a sentence about it. */
  const { links }: { links: readonly { href: string; title: string; summary: string }[] } =
    $props();
</script>

<ul class="cards">
  {#each links as { href, title, summary } (href)}
    <li><a class="card stack" {href}><b>{title}</b> {summary}</a></li>
  {/each}
</ul>

<style>
  a {
    height: 100%;
  }
  b {
    color: var(--accent);
    font-size: var(--text-l);
  }
</style>
