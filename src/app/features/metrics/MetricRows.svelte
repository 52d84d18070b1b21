<script lang="ts">
  import { metricTitle } from '../../../core/metric-name';
  import { metrics as t } from './messages/metrics';
  import type { MetricGroup } from './layout/groups';

  interface Props {
    readonly group: MetricGroup;
    readonly index: number;
    /** Null if nothing can be pinned. */
    readonly pinned: readonly string[] | null;
    readonly onpin: (name: string) => void;
    readonly onseek: (frame: number) => void;
  }
  const { group, index, pinned, onpin, onseek }: Props = $props();
</script>

<table>
  <caption class="visually-hidden">{t().tableCaption(group.name)}</caption>
  <thead>
    <tr>
      <th scope="col">{group.isBeans ? t().sourceColumn : t().metricColumn}</th><th scope="col">
        {t().beforeColumn}
      </th><th scope="col">{t().now}</th><th scope="col">{t().change}</th><th scope="col">
        {t().since}
      </th>
    </tr>
  </thead>
  {#each group.entries as entry (entry.name)}
    <tbody>
      {#if entry.jmxName !== null}
        {@const { jmxName } = entry}
        <tr class="bean">
          <th scope="rowgroup" colspan={pinned === null ? 5 : 4}>
            <details>
              <summary>
                {#each entry.name.split(',') as part, place (place)}{place === 0 ? '' : ','}<wbr
                  />{part}{/each}
              </summary>
              <p>{entry.meaning}</p>
            </details>
          </th>
          {#if pinned !== null}
            <td>
              <button
                type="button"
                class="pin"
                aria-label={t().pinMetric(metricTitle(jmxName))}
                aria-pressed={pinned.includes(jmxName)}
                onclick={() => {
                  onpin(jmxName);
                }}
              >
                {t().pin}
              </button>
            </td>
          {/if}
        </tr>
      {/if}
      {#each entry.lines as line (line.label)}
        <tr class:changed={line.change !== '' && !line.withClock}>
          <th scope="row">{line.label}</th><td>{line.was}</td><td>{line.now}</td><td>
            {line.change}
          </td><td>
            {#if line.withClock}{t().clock}
            {:else if line.since === null}{t().start}
            {:else if line.since === index}{t().here}
            {:else if line.since !== undefined}
              {@const { since } = line}
              <button
                type="button"
                aria-label={t().goToLastChange(
                  since,
                  group.isBeans ? t().metricOfOwner(entry.name, line.label) : line.label,
                )}
                onclick={() => {
                  onseek(since);
                }}
              >
                {since}
              </button>
            {/if}
          </td>
        </tr>
      {/each}
    </tbody>
  {/each}
</table>

<style>
  table {
    border-collapse: collapse;
    width: 100%;
    font-size: var(--text-xs);
    margin-top: var(--space-1);
  }
  th,
  td {
    text-align: left;
    font-weight: 400;
    padding: 2px 6px 2px 0;
    border-bottom: 1px solid var(--line);
    vertical-align: baseline;
  }
  td {
    font-family: var(--mono);
    white-space: nowrap;
  }
  td:nth-child(n + 2):nth-child(-n + 4) {
    text-align: right;
  }
  thead th {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  thead th:nth-child(n + 2):nth-child(-n + 4) {
    text-align: right;
  }
  th:last-child,
  td:last-child {
    padding: 1px 0 1px var(--space-2);
    color: var(--ink2);
  }
  .bean th,
  .bean td {
    border-bottom: 0;
    padding: 5px 0 0;
  }
  summary {
    font: 600 var(--text-xs)/1.4 var(--mono);
    overflow-wrap: anywhere;
    cursor: pointer;
    min-height: 24px;
    list-style-position: outside;
    margin-left: 14px;
  }
  details p {
    margin: 2px 0 var(--space-1);
    color: var(--ink2);
  }
  .changed td:nth-child(4) {
    color: var(--accent);
    font-weight: 700;
  }
  .changed {
    background: var(--isr);
  }
  td button {
    min-height: 24px;
    padding: 0 6px;
    font: var(--text-xs) var(--mono);
    color: var(--accent);
    border-color: transparent;
    background: none;
    text-decoration: underline;
  }
  td .pin {
    font-family: var(--sans);
    border-color: var(--line);
    text-decoration: none;
  }
  .pin[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  @media (width < 1024px) {
    td button {
      min-height: 44px;
      min-width: 44px;
    }
    summary {
      padding: var(--space-3) 0;
    }
  }
</style>
