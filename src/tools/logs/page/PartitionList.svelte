<script lang="ts">
  import { overviewOf } from '../explain/overview';
  import { number } from '../../../i18n/format';
  import type { Incident } from './incident.svelte';
  import { cellsOf } from './layout/partition-rows';
  import { partitionList as t } from './messages/partition-list';
  import ToneMark from './ToneMark.svelte';

  interface Props {
    incident: Incident;
    /** The positions of the partitions that the search finds. */
    matches: readonly number[];
    /** The states may be outdated, so none is green. */
    isInDoubt: boolean;
  }

  const { incident, matches, isInDoubt }: Props = $props();

  const PAGE_ROWS = 50;
  const TONES = {
    noLeader: 'bad',
    belowMinIsr: 'bad',
    underReplicated: 'warning',
    healthy: 'good',
    unknown: 'neutral',
  } as const;

  const listed = $derived(matches.slice(0, incident.pages * PAGE_ROWS));
  const rows = $derived(
    incident.partitions.at(listed).map((partition, row) => {
      const overview = overviewOf(partition);
      const health = isInDoubt && overview.health === 'healthy' ? 'unknown' : overview.health;
      return { index: listed[row] ?? 0, tone: TONES[health], ...cellsOf(overview) };
    }),
  );
  const hasHistory = $derived(rows.some(({ history }) => history !== ''));
</script>

<section>
  <header>
    <h2>{t().title}</h2>
    <input
      type="search"
      aria-label={t().search}
      placeholder={t().search}
      autocomplete="off"
      value={incident.query}
      oninput={({ currentTarget }) => {
        incident.search(currentTarget.value);
      }}
    />
  </header>
  {#if rows.length > 0}
    <table data-testid="partitions">
      <thead>
        <tr>
          <th scope="col">{t().partitionColumn}</th>
          <th scope="col">{t().healthColumn}</th>
          <th scope="col" class="detail">{t().leaderColumn}</th>
          <th scope="col" class="detail">ISR</th>
          <th scope="col" class="detail">{t().replicasColumn}</th>
          {#if hasHistory}<th scope="col">{t().historyColumn}</th>{/if}
        </tr>
      </thead>
      <tbody>
        {#each rows as { index, tone, name, health, leader, isr, replicas, history } (index)}
          <tr>
            <th scope="row"><a href={incident.partitionHash(index)}>{name}</a></th>
            <td><ToneMark {tone} /> {health}</td>
            <td class="detail">{leader}</td>
            <td class="detail">{isr}</td>
            <td class="detail">{replicas}</td>
            {#if hasHistory}<td>{history}</td>{/if}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  <footer>
    <span role="status" class:visually-hidden={rows.length === incident.partitions.ids.length}>
      {rows.length === 0
        ? t().noMatch(incident.query)
        : t().shown(number(rows.length), number(matches.length))}
    </span>
    {#if rows.length < matches.length}
      <button type="button" onclick={incident.showMore}>{t().moreButton}</button>
    {/if}
  </footer>
</section>

<style>
  header,
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-1) 0 10px;
  }
  footer {
    justify-content: start;
    padding-top: 10px;
    color: var(--ink2);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 0;
    font-size: var(--text-l);
  }
  input {
    flex: 0 1 320px;
    padding: 7px var(--space-3);
    font-size: var(--text-m);
  }
  table {
    width: 100%;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    border-spacing: 0;
    background: var(--surface);
    overflow: hidden;
  }
  th,
  td {
    padding: 9px var(--space-4);
    text-align: left;
  }
  thead th {
    color: var(--ink2);
    font-size: var(--text-s);
    font-weight: 600;
  }
  tbody :is(th, td) {
    border-top: 1px solid var(--line);
  }
  tbody tr {
    position: relative;
  }
  tbody tr:hover {
    background: var(--isr);
  }
  a {
    color: var(--accent);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  /* The whole row is the link's target. */
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  @media (width < 700px) {
    th,
    td {
      padding: 11px var(--space-2);
      font-size: var(--text-s);
    }
    .detail {
      display: none;
    }
  }
</style>
