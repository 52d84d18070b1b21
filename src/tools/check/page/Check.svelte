<script lang="ts">
  import { untrack } from 'svelte';
  import { queryOf, readQuery, type Doubts } from '../link-settings';
  import {
    alternativesAfter,
    needsEveryReplica,
    withSpareReplica,
    rejectsEveryWrite,
    withChange,
    type CheckSettings,
  } from '../settings';
  import type { Finding } from '../settings-text/findings';
  import settingsText from '#texts/settings-text';
  import { resolveSettings, type Choices } from '../settings-text/read-settings';
  import { uncertainNames } from '../uncertainty';
  import { warningsAfter, warningText } from '../warnings';
  import { keepFocus } from '#app/ui/keep-focus';
  import BoundsNote from './BoundsNote.svelte';
  import t from '#texts/check-page';
  import Notices from './Notices.svelte';
  import { pastedTexts, withChoices, withPersistentStorage, type Pasted } from './pasted';
  import PasteSettings from './PasteSettings.svelte';
  import Questions from './Questions.svelte';
  import ResultTable from './ResultTable.svelte';
  import ScopeChoice from './ScopeChoice.svelte';
  import { keepTable, runOnly, searchOf } from './searches';
  import SearchStatus from './SearchStatus.svelte';
  import SettingControls from './SettingControls.svelte';
  import { checkHash, parseQuery } from './settings-query';
  import SkippedKeys from './SkippedKeys.svelte';
  import { visit } from './visit';

  /** The configuration check. Its settings are the URL's query. */
  const { query }: { query: string } = $props();
  const { settings, problems } = $derived(parseQuery(query));
  let pasted = $derived(pastedTexts.get(query) ?? null);
  const reading = $derived(
    pasted === null ? null : resolveSettings(pasted.findings, pasted.choices),
  );
  const doubts: Doubts = $derived(readQuery(query));
  const { alternatives } = $derived(doubts);
  const search = $derived(untrackedSearch(settings, alternatives));
  const hasAllResults = $derived(search.rows.every(({ result }) => result !== null));
  const isFinished = $derived(search.status === 'finished');
  const acceptsNothing = $derived(rejectsEveryWrite(settings));
  const warnings = $derived([
    ...(reading?.problems.map(({ message }) => message) ?? doubts.warnings.map(warningText)),
    ...(settings.minIsr > settings.replicas &&
    !acceptsNothing &&
    alternatives.replicas === undefined
      ? [t().minIsrAboveReplicas]
      : []),
    ...(needsEveryReplica(settings)
      ? [settingsText().needsEveryReplica(...withSpareReplica(settings))]
      : []),
  ]);

  /** A new search copies rows from an older one, which it must not go on following. */
  function untrackedSearch(...of: Parameters<typeof searchOf>) {
    return untrack(() => searchOf(...of));
  }

  function show(next: CheckSettings, open: Doubts, source: Pasted | null): void {
    const nextQuery = queryOf(next, open);
    if (source === null) pastedTexts.delete(nextQuery);
    else pastedTexts.set(nextQuery, source);
    if (nextQuery === query) pasted = source;
    else location.hash = checkHash(nextQuery);
  }

  function showText(findings: readonly Finding[], choices: Choices = {}): void {
    const next = resolveSettings(findings, choices);
    show(next.settings, next, { findings, choices });
  }

  function choose(choices: Choices): void {
    if (pasted !== null) showText(pasted.findings, withChoices(pasted.choices, choices));
  }

  /** A value that the user gives is certain. */
  function change(given: Partial<CheckSettings>): void {
    if (pasted === null) {
      const open = {
        alternatives: alternativesAfter(alternatives, given),
        warnings: warningsAfter(doubts.warnings, given),
      };
      show(withChange(settings, given), open, null);
    } else choose({ given });
  }

  function usePersistentStorage(): void {
    if (pasted === null) {
      const open = alternativesAfter(alternatives, { isEphemeral: false });
      const others = doubts.warnings.filter(({ kind }) => kind !== 'ephemeral');
      show(settings, { alternatives: open, warnings: others }, null);
    } else showText(withPersistentStorage(pasted.findings), pasted.choices);
  }

  // Runs the search for these settings, and stops it when they change.
  $effect(() => {
    const current = search;
    return untrack(() => runOnly(current));
  });

  // Saves the table once it has its results, and again when the searches that follow them have ended.
  $effect(() => {
    const current = search;
    if (isFinished || hasAllResults)
      untrack(() => {
        keepTable(current);
      });
  });

  $effect(() => {
    visit.query = query;
  });
</script>

<div class="check stack" tabindex="-1" {@attach keepFocus}>
  <header class="inline spread">
    <h1 tabindex="-1">{t().heading}</h1>
    <PasteSettings onread={showText} />
  </header>
  <Notices
    errors={
      acceptsNothing
        ? [t().noWriteSucceeds(settings.minIsr, settings.replicas, settings.kafka), ...problems]
        : problems
    }
    {warnings}
  />
  {#if reading !== null}<ScopeChoice {reading} onchoose={choose} />{/if}
  <SettingControls {settings} {alternatives} {reading} onchange={change} />
  <Questions {search} {reading} onanswer={change} />
  <SearchStatus {search} />
  {#if alternatives.isEphemeral}
    <div>
      <button type="button" onclick={usePersistentStorage}>{t().usePersistentStorage}</button>
    </div>
  {/if}
  <ResultTable {search} onapply={change} />
  <BoundsNote rows={search.rows} hasAssumptions={uncertainNames(alternatives).length > 0} />
  {#if reading !== null}<SkippedKeys keys={reading.skipped} />{/if}
</div>

<style>
  .check {
    outline: none;
  }
</style>
