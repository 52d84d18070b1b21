<script lang="ts">
  import type { BrokerId, FrameIndex } from '#base/ids';
  import type { FetchReplica, FetchRow } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { latestResponse } from './latest-response.svelte';
  import t from '#texts/replica-logs';
  import type { TablePosition } from './table-position.svelte';
  import WindowedTable from './WindowedTable.svelte';

  const { frame, position }: { frame: FrameIndex; position: TablePosition } = $props();
  const { session, player, predictions } = getRunContext();

  /** Later rows would answer a lesson's question. */
  const until = $derived(
    predictions.nextUnansweredAt === null ? null : Math.max(frame, predictions.nextUnansweredAt),
  );
  const response = latestResponse(
    () => ({ frame, until, around: position.around }),
    (params) => session.request({ type: 'fetchTable', ...params }),
  );
  const table = $derived(response.current?.table);

  /** A reassignment changes the replicas from one row to the next. */
  const brokers = $derived.by(() => {
    const ids = table?.rows.flatMap(({ replicas }) => replicas.map(({ brokerId }) => brokerId));
    return [...new Set(ids)].sort((one, other) => one - other);
  });

  function replicaAt(index: number, broker: BrokerId): FetchReplica | undefined {
    return table?.rows[index - table.from]?.replicas.find(({ brokerId }) => brokerId === broker);
  }

  /** Only one row is a tab stop, or Tab would lead through every fetch of the run. */
  function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    const row = event.currentTarget.closest('tr');
    const next = event.key === 'ArrowUp' ? row?.previousElementSibling : row?.nextElementSibling;
    next?.querySelector('button')?.focus();
  }
</script>

{#snippet replicaCell(replica: FetchReplica, above: FetchReplica)}
  {const { role, logEndOffset, highWatermark, remoteLogEndOffset } = $derived(replica)}
  <span class="visually-hidden">{t().leo}</span>
  <span class={{ changed: logEndOffset !== above.logEndOffset }}>{logEndOffset}</span>
  <span aria-hidden="true">/</span>
  <span class="visually-hidden">{t().hw}</span>
  <span class={{ changed: highWatermark !== above.highWatermark }}>{highWatermark ?? '–'}</span>
  <small>
    {#if role !== 'follower'}{t()[role]}{/if}
    {#if remoteLogEndOffset !== undefined}
      <span class={['remote', { changed: remoteLogEndOffset !== above.remoteLogEndOffset }]}>
        {t().remote(remoteLogEndOffset ?? '?')}
      </span>
    {/if}
  </small>
{/snippet}

{#if table === undefined}
  <p class="fine">{t().loading}</p>
{:else if table.total === 0}
  <p class="muted">{t().noFetches}</p>
{:else}
  {const isLong = $derived(
    table.rows.at(-1)?.replicas.some(({ logEndOffset }) => logEndOffset > 999),
  )}
  <WindowedTable
    label={t().fetchesTable}
    {table}
    {position}
    jumps={['start', 'playhead', 'end']}
    rowHeight={44}
    columns={{ first: 118, other: isLong === true ? 100 : 72, count: brokers.length }}
  >
    {#snippet head()}
      <th scope="col">{t().frame}</th>
      {#each brokers as broker (broker)}
        <th scope="col">
          <b>{t().broker(broker)}</b>
          <small aria-hidden="true">{t().leo} / {t().hw}</small>
        </th>
      {/each}
    {/snippet}
    {#snippet cells(row: FetchRow, index: number)}
      {const isCurrent = $derived(index === table.landmarks.playhead && row.frame <= frame)}
      {const seek = $derived(() => {
        position.followed = null;
        player.seek(row.frame);
      })}
      <th scope="row">
        <button
          type="button"
          class="item"
          aria-current={isCurrent ? 'step' : undefined}
          tabindex={index === position.middleRow ? 0 : -1}
          onclick={seek}
          onkeydown={moveFocus}
        >
          <small><span class="visually-hidden">{t().goToFrame}</span> {row.frame}</small>
          {#if row.brokerId !== null}
            <span class="broker" role="img" aria-label={t().broker(row.brokerId)}>
              {row.brokerId}
            </span>
          {/if}
          {t()[row.kind]}
        </button>
      </th>
      {#each brokers as broker (broker)}
        {const replica = $derived(replicaAt(index, broker))}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (the keyboard uses the button of the row) -->
        <td class={{ isCurrent }} onclick={seek}>
          {#if replica}{@render replicaCell(replica, replicaAt(index - 1, broker) ?? replica)}{/if}
        </td>
      {/each}
    {/snippet}
  </WindowedTable>
{/if}
{#if until !== null}<p class="fine">{t().restAfterQuestion}</p>{/if}

<style>
  b {
    color: var(--ink);
  }
  small,
  .remote {
    display: block;
    overflow: hidden;
    font-weight: 400;
    line-height: 13px;
    text-overflow: ellipsis;
  }
  td {
    position: relative;
    text-align: center;
    cursor: pointer;
  }
  [scope='row'],
  td {
    box-shadow: inset 0 1px var(--line);
  }
  button {
    height: 44px;
    padding: 0 0 0 6px;
    overflow: hidden;
    border-radius: 0;
    font-size: inherit;
    font-weight: 400;
    text-overflow: ellipsis;
  }
  .broker {
    display: inline-block;
    min-width: 18px;
    padding-inline: 2px;
    border: 1px solid;
    border-radius: 9px;
    font-weight: 600;
    text-align: center;
  }
  .isCurrent {
    background: var(--accent-bg);
  }
  .changed {
    color: var(--ink);
    font-weight: 700;
    text-decoration: underline;
  }
</style>
