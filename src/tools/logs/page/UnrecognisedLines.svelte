<script lang="ts">
  import type { ShownLine } from '../evidence';
  import { number } from '../../../i18n/format';
  import { incidentPage } from './messages/incident-page';
  import { logInput as t } from './messages/log-input';

  const { lines, total }: { lines: readonly ShownLine[]; total: number } = $props();
  let open = $state(false);
</script>

<button type="button" aria-expanded={open} onclick={() => (open = !open)}>
  {t().unrecognisedLines}
</button>
{#if open}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div role="group" aria-label={t().unrecognisedLines} aria-live="off" tabindex="0">
    {t().unrecognisedNote(number(lines.length), number(total))}
    <ul>
      {#each lines as { file, line, text }, index (index)}
        <li>{incidentPage().linePlace(file, number(line))} <code>{text}</code></li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  button {
    padding: 3px 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-decoration: underline;
  }
  div {
    max-height: 220px;
    padding: var(--space-2) 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    background: var(--surface);
    overflow-y: auto;
  }
  ul {
    display: grid;
    gap: 6px;
    margin: 6px 0 0;
    padding: 0;
    list-style: none;
  }
  code {
    display: block;
    color: var(--ink);
    white-space: pre-wrap;
  }
</style>
