<script lang="ts">
  import type { LoggedLine } from '../report';
  import { drills as t } from './messages/drills';
  import { scrollToEnd } from './scroll-to-end';

  const { lines, label }: { lines: readonly LoggedLine[]; label: string } = $props();
  const SHOWN = 300;
  let file = $state('');
  let filter = $state('');

  const files = $derived([...new Set(lines.map((line) => line.file))].sort());
  const matching = $derived.by(() => {
    const words = filter.toLowerCase().split(/\s+/);
    return lines.filter((line) => {
      const text = line.text.toLowerCase();
      return (file === '' || line.file === file) && words.every((word) => text.includes(word));
    });
  });
</script>

<div class="inline">
  <select aria-label={t().file} bind:value={file}>
    <option value="">{t().allFiles}</option>
    {#each files as name (name)}<option>{name}</option>{/each}
  </select>
  <input type="search" aria-label={t().filter} placeholder={t().filter} bind:value={filter} />
</div>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="lines" role="group" aria-label={label} tabindex="0" {@attach scrollToEnd(matching)}>
  {#if matching.length > SHOWN}<p class="muted">{t().lastLines(SHOWN, matching.length)}</p>{/if}
  {#each matching.slice(-SHOWN) as line, at (at)}
    <pre>{#if file === ''}<span class="muted">{line.file}: </span>{/if}{line.text}</pre>
  {:else}
    <p class="muted">{t().noLines}</p>
  {/each}
</div>

<style>
  input {
    flex: 1 1 40%;
  }
  .lines {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
  }
  pre {
    padding: 1px 0;
    border-radius: 0;
    background: none;
    line-height: 1.3;
  }
</style>
