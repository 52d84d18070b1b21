<script lang="ts">
  import { compare as t } from './messages/compare';
  import type { ComparedFact, ComparisonSummary } from '../../../worker/protocol';

  /** What both runs show, row by row; rows that differ are marked. At the end, how each of them ends. */
  const {
    facts,
    before,
    after,
  }: {
    facts: readonly ComparedFact[];
    before: ComparisonSummary['before'];
    after: ComparisonSummary['after'];
  } = $props();
  const rows = $derived(
    facts
      .filter((fact) => fact.before.length + fact.after.length > 0)
      .map((fact) => ({ ...fact, differs: fact.before.join('\n') !== fact.after.join('\n') })),
  );
</script>

{#snippet cell(lines: readonly string[])}
  <td>
    {#each lines as line, place (place)}<span class="line">{line}</span>{:else}<span class="line"
        >{t().nothing}</span
      >{/each}
  </td>
{/snippet}

<table data-testid="facts">
  <thead>
    <tr>
      <th scope="col">{t().atThisMoment}</th>
      <th scope="col">{before.name}</th>
      <th scope="col">{after.name}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.name)}
      <tr class:differs={row.differs}>
        <th scope="row">
          {row.name}{#if row.differs}<b class="mark" title={t().differs}>≠</b><span
              class="visually-hidden">{t().differsSuffix}</span
            >{/if}
        </th>
        {@render cell(row.before)}
        {@render cell(row.after)}
      </tr>
    {/each}
    <tr class="end">
      <th scope="row">{t().outcomeRow}</th>
      <td>{before.outcome}</td>
      <td>{after.outcome}</td>
    </tr>
  </tbody>
</table>

<style>
  table {
    width: 100%;
    margin-top: 14px;
    border-collapse: collapse;
    table-layout: fixed;
    background: var(--surface);
    border: 1px solid var(--line);
    font-size: 13px;
  }
  th,
  td {
    padding: 4px 10px;
    text-align: left;
    vertical-align: top;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  th:first-child {
    width: 11em;
    font-weight: 400;
    color: var(--ink2);
  }
  thead th {
    font: 700 13px var(--mono);
    color: var(--ink2);
  }
  .line {
    display: block;
  }
  .differs th {
    font-weight: 700;
    color: var(--ink);
  }
  .differs td {
    font-weight: 700;
    background: var(--isr);
  }
  .mark {
    padding-left: 6px;
    color: var(--bad);
  }
  .end th,
  .end td {
    padding-block: 8px;
  }
  @media (width < 760px) {
    th,
    td {
      padding: 4px 6px;
      font-size: 13px;
    }
    th:first-child {
      width: 6.6em;
    }
  }
</style>
