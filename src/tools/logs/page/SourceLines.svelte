<script lang="ts">
  import type { ShownLine } from '../evidence';
  import { number } from '../../../i18n/format';
  import { incidentPage as t } from './messages/incident-page';

  const { lines }: { lines: readonly ShownLine[] } = $props();
</script>

{#each lines as { file, line, text }, index (index)}
  <figure data-testid="source-line">
    <figcaption>{t().linePlace(file, number(line))}</figcaption>
    <code>{text || t().lineNotKept}</code>
  </figure>
{/each}

<style>
  figure {
    margin: 0;
  }
  figcaption {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  code {
    display: block;
    margin-top: 2px;
    padding: 6px var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--bg);
    font: var(--text-xs)/1.45 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
