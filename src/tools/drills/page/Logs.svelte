<script lang="ts">
  import type { LoggedLine } from '../report';
  import t from '#texts/drills';
  import { scrollToEnd } from './scroll-to-end';

  const { lines, label }: { lines: readonly LoggedLine[]; label: string } = $props();
  const SHOWN = 300;
  let file = $state('');
  let showsFull = $state(false);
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
  <label class="option"><input type="checkbox" bind:checked={showsFull} />{t().fullEntries}</label>
</div>
<!-- A pane that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="lines divided"
  role="group"
  aria-label={label}
  tabindex="0"
  {@attach scrollToEnd(matching)}
>
  {#if matching.length > SHOWN}<p class="muted">{t().lastLines(SHOWN, matching.length)}</p>{/if}
  {#each matching.slice(-SHOWN) as line, at (at)}
    <pre class={{ shortened: !showsFull }}>{#if file === ''}<span class="muted"
          >{line.file}: </span>{/if}{line.text}</pre>
  {:else}
    <p class="muted">{t().noLines}</p>
  {/each}
</div>

<style>
  [type='search'] {
    flex: 1 1 100px;
  }
  .lines {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
  }
  pre {
    padding: 0;
    border-radius: 0;
    background: none;
    line-height: 1.3;
  }
  .shortened {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines, 2);
    line-clamp: var(--lines, 2);
    overflow: hidden;
    word-break: break-all;
  }
  @media (width < 700px) {
    .shortened {
      --lines: 4;
    }
  }
</style>
