<script lang="ts">
  import { clearsElr, type CheckSettings } from '../settings';
  import { lacksDisks } from '../uncertainty';
  import { keepFocus } from '#app/ui/keep-focus';
  import type { CheckSearch } from './check-search.svelte';
  import t from '#texts/check-rows';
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

<div class="card flush divided" tabindex="-1" {@attach keepFocus}>
  <table>
    <thead>
      <tr>
        <th scope="col" class="failure">{t().failureColumn}</th>
        <th scope="col">{t().recordsColumn}</th>
        <th scope="col" class="writes">{t().writesColumn}</th>
        <th scope="col" class="run"><span class="visually-hidden">{t().runColumn}</span></th>
      </tr>
    </thead>
    <tbody class="divided">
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
  {#if someFixClearsElr}<p class="fine" data-testid="elr-warning">{t().fixClearsElr}</p>{/if}
</div>

<style>
  .failure {
    width: 33%;
  }
  .writes {
    width: 16%;
  }
  .run {
    width: 172px;
  }
  div {
    outline: none;
  }
  table {
    table-layout: fixed;
  }
  th,
  p {
    padding: var(--space-2) var(--space-3);
  }
  @media (width < 1024px) {
    table,
    tbody {
      display: block;
    }
    thead {
      display: none;
    }
  }
</style>
