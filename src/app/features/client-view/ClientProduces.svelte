<script lang="ts">
  import { client as t } from './messages/client';
  import type { ProduceLine } from './layout/produces';

  const { lines, total }: { lines: readonly ProduceLine[]; total: number } = $props();
</script>

{#if lines.length === 0}
  <p class="quiet">{t().noProduceRequests}</p>
{:else}
  {#if lines.length < total}
    <p class="quiet">{t().requestsShown(lines.length, total)}</p>
  {/if}
  <ol>
    {#each lines as line (line.request)}
      <li>
        <p class="title">{line.title}</p>
        <p>
          {#if line.isError}<code>{line.answer}{line.code === null ? '' : ` (${line.code})`}</code>
          {:else}{line.answer}{/if}
        </p>
        {#if line.message !== null}<!-- Kafka’s own words. -->
          <p class="message" lang="en">“{line.message}”</p>{/if}
        <p><b>{t().clientLabel}</b> {line.client}</p>
        <p><b>{t().recordLabel}</b> {line.written}</p>
        {#if line.storedIn !== null}<p class="quiet">{line.storedIn}</p>{/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
    display: flex;
    flex-direction: column;
  }
  li {
    padding: 6px 0;
    border-top: 1px solid var(--line);
    font-size: var(--text-xs);
  }
  p {
    margin: 0 0 2px;
  }
  .title {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .message {
    font-style: italic;
  }
  .quiet {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  code {
    font: 600 var(--text-xs) var(--mono);
    color: var(--bad);
    overflow-wrap: anywhere;
  }
</style>
