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
    font-size: 13px;
  }
  code {
    display: block;
    margin-top: 2px;
    padding: 6px 8px;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: var(--bg);
    font: 12px/1.45 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
