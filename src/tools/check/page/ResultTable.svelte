<script lang="ts">
  import { clearsElr, type CheckSettings } from '../settings';
  import { lacksDisks } from '../uncertainty';
  import { keepFocus } from '../../../app/ui/keep-focus';
  import type { CheckSearch } from './check-search.svelte';
  import { checkRows as t } from './messages/check-rows';
  import ResultRow from './ResultRow.svelte';

  interface Props {
    readonly search: CheckSearch;
    readonly onapply: (change: Partial<CheckSettings>) => void;
  }
  const { search, onapply }: Props = $props();
  const someFixClearsElr = $derived(
    search.rows.some(({ fix }) => fix?.kind === 'found' && clearsElr(search.settings, fix.change)),
  );
</script>

<div tabindex="-1" {@attach keepFocus}>
  <table>
    <thead>
      <tr>
        <th scope="col" class="failure">{t().failureColumn}</th>
        <th scope="col">{t().recordsColumn}</th>
        <th scope="col" class="writes">{t().writesColumn}</th>
        <th scope="col" class="run"><span class="visually-hidden">{t().runColumn}</span></th>
      </tr>
    </thead>
    <tbody>
      {#each search.rows as row (row.id)}
        <ResultRow
          needsDisks={lacksDisks(row.id, search.alternatives)}
          {row}
          settings={search.settings}
          isCancelled={search.status === 'cancelled'}
          {onapply}
        />
      {/each}
    </tbody>
  </table>
  {#if someFixClearsElr}<p data-testid="elr-warning">{t().fixClearsElr}</p>{/if}
</div>

<style>
  div {
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
    outline: none;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th {
    padding: 10px 0 var(--space-2) 20px;
    color: var(--ink2);
    font-size: var(--text-s);
    font-weight: 600;
    text-align: left;
  }
  p {
    margin: 0;
    padding: var(--space-2) 20px;
    border-top: 1px solid var(--line2);
    color: var(--ink2);
    font-size: var(--text-s);
  }
  .failure {
    width: 34%;
  }
  .writes {
    width: 16%;
  }
  .run {
    width: 172px;
  }
  @media (width < 900px) {
    table,
    tbody {
      display: block;
    }
    thead {
      display: none;
    }
  }
</style>
