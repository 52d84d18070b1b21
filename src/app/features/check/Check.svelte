<script lang="ts">
  import { untrack } from 'svelte';
  import type { CheckSettings } from '../../../check/settings';
  import type { Finding } from '../../../check/settings-text/findings';
  import { isAsRead, resolveSettings } from '../../../check/settings-text/read-settings';
  import BoundsNote from './BoundsNote.svelte';
  import { checkPage as t } from './messages/check-page';
  import Notices from './Notices.svelte';
  import PasteSettings from './PasteSettings.svelte';
  import ResultTable from './ResultTable.svelte';
  import { runOnly, searchOf } from './searches';
  import SearchStatus from './SearchStatus.svelte';
  import SettingControls from './SettingControls.svelte';
  import { checkHash, parseQuery, queryOf } from './settings-query';
  import { visit } from './visit';

  /** The configuration check. Its settings are the URL's query. */
  const { query }: { query: string } = $props();
  const { settings, problems } = $derived(parseQuery(query));
  const search = $derived(searchOf(settings));
  let findings = $derived(visit.findings.get(query) ?? null);
  const reading = $derived(findings === null ? null : resolveSettings(findings));
  /** A warning about a pasted value ends when the value is changed. */
  const warnings = $derived(
    reading?.problems
      .filter(({ setting }) => setting === null || isAsRead(reading, settings, setting))
      .map(({ message }) => message) ?? [],
  );
  const hasTooFewReplicas = $derived(settings.minIsr > settings.replicas);

  function show(next: CheckSettings, source: readonly Finding[] | null = findings): void {
    const nextQuery = queryOf(next);
    if (source !== null) visit.findings.set(nextQuery, source);
    if (nextQuery === query) findings = source;
    else location.hash = checkHash(nextQuery);
  }

  function run(): () => void {
    const current = search;
    return untrack(() => runOnly(current));
  }

  function remember(): void {
    visit.query = query;
  }
</script>

<div class="check" {@attach run} {@attach remember}>
  <header>
    <h1 tabindex="-1">{t().heading}</h1>
    <PasteSettings onread={show} />
  </header>
  <SettingControls {settings} {reading} onchange={show} />
  <Notices
    errors={problems}
    warnings={hasTooFewReplicas ? [...warnings, t().minIsrAboveReplicas] : warnings}
  />
  <SearchStatus {search} />
  <ResultTable
    {search}
    onapply={(change: Partial<CheckSettings>) => {
      show({ ...settings, ...change });
    }}
  />
  <BoundsNote rows={search.rows} />
</div>

<style>
  .check {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
    margin-top: -8px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 10px 24px;
  }
  h1 {
    margin: 0;
    font-size: 28px;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  @media (width < 700px) {
    .check {
      margin-top: 0;
    }
    h1 {
      font-size: 22px;
    }
  }
</style>
