<script lang="ts">
  import { foreign } from '../../../i18n/format';
  import { reference as t } from './messages/reference';
  import { untrack } from 'svelte';
  import type { ComparisonSummary } from '../../../worker/protocol';
  import { formatContentRoute } from '../../ui/routes/content-route';
  import Changes from './Changes.svelte';
  import { generationsOf } from './versions';
  import { getRunContext } from '../../run/context';

  /** What each version of Kafka changed; every row opens the same commands before and after. */
  const { session } = getRunContext();
  const asked = untrack(() => session.request({ type: 'comparisons' }));

  function hrefOf({ id }: ComparisonSummary): string {
    return formatContentRoute({ page: 'kips', id, at: null });
  }
</script>

<p class="lead">
  {t().kipsIntroduction}
</p>
{#await asked}
  <p role="status">{t().loading}</p>
{:then { comparisons }}
  <section aria-labelledby="real-clusters">
    <h2 id="real-clusters">{t().recordedHeading}</h2>
    <p class="note">
      {t().recordedNote}
    </p>
    <ul class="cards">
      {#each comparisons.filter(({ recorded }) => recorded) as comparison (comparison.id)}
        <li lang={foreign('en')}>
          <h3><a href={hrefOf(comparison)}>{comparison.title}</a></h3>
          <p>{comparison.summary}</p>
          <dl>
            <dt>{comparison.before.name}</dt>
            <dd>{comparison.before.outcome}</dd>
            <dt>{comparison.after.name}</dt>
            <dd>{comparison.after.outcome}</dd>
          </dl>
        </li>
      {/each}
    </ul>
  </section>
  <section aria-labelledby="versions">
    <h2 id="versions">{t().versionByVersion}</h2>
    <p class="note">
      {t().versionsNote}
    </p>
    <table>
      <thead>
        <tr>
          <th scope="col">{t().generation}</th>
          <th scope="col">{t().change}</th>
          <th scope="col">{t().effectColumn}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="rowgroup">0.10</th>
          <td></td>
          <td>
            <p>
              {t().baselineNote}
            </p>
          </td>
        </tr>
      </tbody>
      {#each generationsOf(comparisons) as { name, changes } (name)}
        <tbody>
          {#each changes as change, place (change.id)}
            <tr>
              {#if place === 0}
                <th scope="rowgroup" rowspan={changes.length}>{name}</th>
              {/if}
              <td class="change" lang={foreign('en')}>
                <Changes ids={change.changes} />
                <span class="version">{change.version}</span>
              </td>
              <td lang={foreign('en')}>
                <a href={hrefOf(change)}>{change.title}</a>
                <p>{change.summary}</p>
              </td>
            </tr>
          {/each}
        </tbody>
      {/each}
    </table>
  </section>
{:catch}
  <p role="alert">{t().loadFailed}</p>
{/await}

<style>
  .lead {
    font-size: var(--text-m);
    margin-block: 0 20px;
  }
  .note {
    margin: 0 0 10px;
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  h2 {
    font-size: var(--text-l);
    margin: 26px 0 var(--space-1);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
    gap: 14px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding: var(--space-3) var(--space-4) 14px;
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }
  h3 {
    margin: 0;
    font-size: var(--text-m);
    line-height: 1.3;
  }
  a {
    color: var(--accent);
  }
  p {
    margin: var(--space-1) 0 0;
    font-size: var(--text-xs);
  }
  dl {
    margin: var(--space-2) 0 0;
    font-size: var(--text-xs);
  }
  dt {
    font: 600 var(--text-xs) var(--mono);
    color: var(--ink2);
  }
  dd {
    margin: 0 0 var(--space-1);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    background: var(--surface);
    border: 1px solid var(--line);
    font-size: var(--text-s);
  }
  th,
  td {
    padding: var(--space-2) 10px;
    text-align: left;
    vertical-align: top;
    border-bottom: 1px solid var(--line);
  }
  thead th {
    font-size: var(--text-xs);
    color: var(--ink2);
  }
  tbody th {
    font: 700 var(--text-s) var(--mono);
  }
  .change {
    width: 9.5em;
  }
  .version {
    display: block;
    font: var(--text-xs) var(--mono);
    color: var(--ink2);
  }
  @media (width < 760px) {
    th,
    td {
      padding: var(--space-2) 6px;
    }
    .change {
      width: 7em;
    }
    li,
    td > a,
    td p {
      overflow-wrap: anywhere;
    }
    td > a,
    h3 > a {
      display: block;
      padding-block: 6px;
    }
  }
</style>
