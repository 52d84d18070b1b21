<script lang="ts">
  import { rejectsEveryWrite, type CheckSettings } from '../settings';
  import { number } from '../../../i18n/format';
  import { verdictOfRow, type Row } from './check-search.svelte';
  import FixLine from './FixLine.svelte';
  import { checkRows as t } from './messages/check-rows';
  import {
    dependenceText,
    failureDescription,
    failureName,
    shortBounds,
    writesText,
  } from './row-texts';
  import { lessonCode, watchHash } from './run-links';
  import { losesRecords, witnessLesson } from './witness-lesson';

  interface Props {
    readonly row: Row;
    readonly settings: CheckSettings;
    readonly needsDisks: boolean;
    readonly isCancelled: boolean;
    readonly onapply: (change: Partial<CheckSettings>) => void;
  }
  const { row, settings, needsDisks, isCancelled, onapply }: Props = $props();
  const nameId = $props.id();
  const { id, result, dependence, progress, hasFailed } = $derived(row);
  const judged = $derived(verdictOfRow(row));
  const searched = $derived(result?.verdict === 'not-applicable' ? null : result);
  const showsLoss = $derived(searched !== null && losesRecords(searched.witness));
  const code = $derived(searched === null ? null : lessonCode(witnessLesson(settings, searched)));
</script>

{#snippet verdict(kind: string, mark: string, text: string)}
  <span class={['verdict', kind]}><span aria-hidden="true">{mark}</span> {text}</span>
{/snippet}

<tr data-row={id} data-verdict={judged}>
  <th scope="row" id={nameId} title={failureDescription(id)}>{failureName(id)}</th>
  <td class="records">
    <div>
      {#if result === null || dependence === null}
        <span class="note">
          {#if hasFailed}{t().rowFailed}
          {:else if isCancelled}{t().rowCancelled}
          {:else if progress === null}{t().rowWaiting}
          {:else if result !== null}{t().rowTryingUncertain}
          {:else}{t().rowSearching(number(progress.runsTried))}{/if}
        </span>
      {:else if dependence.kind === 'depends'}
        {@render verdict('unfinished', '?', t().depends)}
        <span class="bounds">{dependenceText(settings, result, dependence.change)}</span>
      {:else if judged === 'uncertain' || judged === 'ephemeral'}
        {@render verdict('unfinished', '?', t().unfinished)}
        <span class="bounds">{judged === 'ephemeral' ? t().needsDisks : t().tooUncertain}</span>
      {:else if judged === 'no-loss' && rejectsEveryWrite(settings)}
        {@render verdict('unfinished', '!', t().noWrites)}
      {:else if result.verdict === 'not-applicable'}
        <span class="note">{t().notApplicable(result.replicasNeeded)}</span>
      {:else if result.verdict === 'no-loss'}
        {@render verdict('no-loss', '✓', t().noLoss)}
        <span class="bounds">
          {shortBounds(result)}
        </span>
      {:else if result.verdict === 'unfinished'}
        {@render verdict('unfinished', '?', t().unfinished)}
        <span class="bounds">{t().limitReached(number(result.states))}</span>
      {:else}
        {@render verdict('loss', '✗', t().loss)}
        <FixLine {row} {settings} {code} {nameId} {needsDisks} {isCancelled} {onapply} />
      {/if}
    </div>
  </td>
  <td class="writes" class:blocked={searched?.writes === 'blocked'}>
    {#if searched !== null}
      <span class="column">{t().writesLabel}</span>
      {rejectsEveryWrite(settings) ? t().writesRejected : writesText(searched)}
    {/if}
  </td>
  <td class="run">
    {#await code then known}
      {#if known !== null}
        <a href={watchHash(known)} class:primary={showsLoss} aria-describedby={nameId}>
          {showsLoss ? t().watchLoss : t().watch}
        </a>
      {/if}
    {/await}
  </td>
</tr>

<style>
  tr {
    height: 45px;
    border-top: 1px solid var(--line);
  }
  th,
  td {
    padding: 5px 0 5px 20px;
    text-align: left;
  }
  th {
    font-size: var(--text-l);
    font-weight: 600;
  }
  .records div {
    display: flex;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }
  .verdict {
    flex: none;
    padding: var(--space-1) 14px;
    border: 1px solid transparent;
    border-radius: 99px;
    font-weight: 600;
  }
  .no-loss {
    background: var(--ok-bg);
    color: var(--ok);
  }
  .loss {
    background: var(--bad-bg);
    color: var(--bad);
  }
  .unfinished {
    background: var(--warn-bg);
    color: var(--warn);
  }
  .note,
  .bounds,
  .column {
    color: var(--ink2);
    font-variant-numeric: tabular-nums;
  }
  .bounds {
    font-size: var(--text-xs);
    line-height: 1.3;
  }
  .column {
    display: none;
  }
  .blocked {
    color: var(--warn);
  }
  .run {
    padding-right: 18px;
  }
  a {
    display: grid;
    place-items: center;
    min-height: 34px;
    padding: 0 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    color: var(--ink);
    font-size: var(--text-s);
    font-weight: 500;
    text-decoration: none;
    white-space: nowrap;
  }
  a:hover {
    border-color: var(--accent);
  }
  a.primary {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
    forced-color-adjust: none;
  }
  @media (width < 1200px) {
    .records div {
      flex-wrap: wrap;
    }
  }
  @media (width < 1024px) {
    a {
      min-height: 44px;
    }
  }
  @media (width < 900px) {
    tr {
      display: grid;
      grid-template-columns: 1fr auto;
      align-items: center;
      gap: 6px var(--space-3);
      height: auto;
      padding: var(--space-3) 14px 10px;
    }
    tr:first-child {
      border-top: 0;
    }
    th,
    td,
    .run {
      padding: 0;
    }
    th,
    .records {
      grid-column: 1 / -1;
    }
    .column {
      display: inline;
    }
    a {
      min-width: 124px;
    }
  }
</style>
