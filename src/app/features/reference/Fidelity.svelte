<script lang="ts">
  import { foreign } from '../../../i18n/format';
  import { untrack } from 'svelte';
  import blocks from 'virtual:fidelity';
  import type { ComparisonSummary } from '../../../worker/protocol';
  import { plainText, type Inline } from '../../ui/documents/document';
  import { placeLink } from './scenario-link';
  import { getRunContext } from '../../run/context';

  /** What the models are checked against: docs/fidelity.md, whose addresses are links here. */
  const { session } = getRunContext();
  let comparisons = $state.raw<readonly ComparisonSummary[]>([]);
  void untrack(() =>
    session.attempt(async () => {
      ({ comparisons } = await session.request({ type: 'comparisons' }));
    }),
  );
  const known = $derived({ catalogue: session.catalogue, comparisons });
  const parts = blocks.flatMap((block) =>
    block.kind === 'heading' && block.depth === 2 ? [block] : [],
  );
</script>

{#snippet inline(text: readonly Inline[])}
  {#each text as part, place (place)}
    {#if typeof part === 'string'}{part}
    {:else if part.kind === 'code'}<code>{part.text}</code>
    {:else if part.kind === 'strong'}<strong>{part.text}</strong>
    {:else if part.kind === 'emphasis'}<em>{part.text}</em>
    {:else if part.kind === 'link'}<a href={part.href} rel="noreferrer external">{part.text}</a>
    {:else}
      {@const link = placeLink(known, part.text)}
      <a href={link.href}>{link.text}</a>
    {/if}
  {/each}
{/snippet}

{#snippet items(texts: readonly (readonly Inline[])[])}
  {#each texts as text, number (number)}
    <li>{@render inline(text)}</li>
  {/each}
{/snippet}

<!-- It is in English only so far. -->
<div lang={foreign('en')}>
  <ul class="contents">
    {#each parts as { id, text } (id)}
      <li><a href={`#/fidelity/${id}`}>{plainText(text)}</a></li>
    {/each}
  </ul>
  {#each blocks as block, place (place)}
    {#if block.kind === 'heading'}
      {#if block.depth === 2}
        <h2 id={block.id} tabindex="-1">{@render inline(block.text)}</h2>
      {:else}
        <h3 id={block.id} tabindex="-1">{@render inline(block.text)}</h3>
      {/if}
    {:else if block.kind === 'paragraph'}
      <p>{@render inline(block.text)}</p>
    {:else if block.kind === 'list'}
      {#if block.ordered}
        <ol>{@render items(block.items)}</ol>
      {:else}
        <ul>{@render items(block.items)}</ul>
      {/if}
    {:else}
      <table>
        <thead>
          <tr>
            {#each block.head as cell, column (column)}
              <th scope="col">{@render inline(cell)}</th>
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each block.rows as row, number (number)}
            <tr>
              {#each row as cell, column (column)}
                <td>{@render inline(cell)}</td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  {/each}
</div>

<style>
  .contents {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) 18px;
    padding: 0;
    list-style: none;
    font-size: var(--text-xs);
  }
  a {
    color: var(--accent);
  }
  h2 {
    margin: 28px auto var(--space-2);
    font-size: var(--text-l);
  }
  h3 {
    margin: 20px auto 6px;
    font-size: var(--text-m);
  }
  p {
    margin-block: var(--space-2);
  }
  p,
  li {
    font-size: var(--text-s);
    overflow-wrap: break-word;
  }
  ol,
  ul {
    padding-left: var(--space-5);
  }
  li + li {
    margin-top: 6px;
  }
  .contents li {
    margin: 0;
  }
  code {
    font: var(--text-xs) var(--mono);
    overflow-wrap: anywhere;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    background: var(--surface);
    border: 1px solid var(--line);
    font-size: var(--text-xs);
  }
  th,
  td {
    padding: 6px 10px;
    text-align: left;
    vertical-align: top;
    border-bottom: 1px solid var(--line);
    overflow-wrap: break-word;
  }
  thead th {
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  @media (width < 760px) {
    /* Words may break, but not into letters. */
    th,
    td {
      min-width: 6.4em;
      padding: 6px;
      font-size: var(--text-xs);
      overflow-wrap: anywhere;
    }
    .contents {
      gap: 0 18px;
    }
    .contents a {
      display: inline-block;
      padding-block: var(--space-3);
    }
    li > a {
      display: inline-block;
      padding-block: 10px;
    }
  }
</style>
