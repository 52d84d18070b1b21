<script lang="ts">
  import { SCORE_COUNTS, type Scoreboard, type ScoreCount } from '../../../../core/scoreboard';
  import type { ClusterView } from '../../../../core/view';
  import { grouped, paragraph, roundedDuration } from '../../../../i18n/words';
  import { getRunContext } from '../../../run/context';
  import { liveSandbox as t } from '../messages/live-sandbox';

  interface Props {
    scoreboard: Scoreboard;
    view: Pick<ClusterView, 'capabilities' | 'clients'>;
  }

  /** What the application has seen up to the playhead. Each count opens its debrief. */
  const { scoreboard, view }: Props = $props();
  const { session, debriefing, notify } = getRunContext();

  /** The rarer counts appear once they have risen. */
  const counts = $derived(
    SCORE_COUNTS.filter(
      (count) =>
        scoreboard[count] > 0 ||
        count === 'acknowledged' ||
        count === 'lost' ||
        (count === 'outages' && view.capabilities.network),
    ),
  );

  /** With acks=0, no broker acknowledges anything. */
  const isSentOnly = $derived(view.clients?.includesAcksZero === true);

  /** The other counts of a whole cluster are sums. */
  const isOfWorst = (count: ScoreCount): boolean =>
    count === 'outages' && session.moment?.frame.cluster !== undefined;

  function labelOf(count: ScoreCount): string {
    if (isOfWorst(count)) return t().worstOutages;
    return count === 'acknowledged' && isSentOnly ? t().sent : t()[count];
  }

  function meaningOf(count: ScoreCount): string {
    return isOfWorst(count) ? t().worstOutagesMeaning : t()[`${count}Meaning`];
  }

  function valueOf(count: ScoreCount): string {
    if (count !== 'outages') return grouped(scoreboard[count]);
    return scoreboard.outages === 0 ? '0 s' : roundedDuration(scoreboard.withoutWritesMs);
  }

  async function open(count: ScoreCount): Promise<void> {
    // A debrief's cause can lead to a moment before the count rose.
    const mayHaveRisen = scoreboard[count] > 0 || debriefing.shown !== null;
    if (mayHaveRisen && (await debriefing.openCount(count))) return;
    notify(paragraph([meaningOf(count), scoreboard[count] > 0 ? t().tooLongAgo : t().noneSoFar]));
  }
</script>

<div class="scores" role="group" aria-label={t().scoreboard} data-testid="scoreboard">
  {#if session.partition !== null}<b class="partition">{session.partition}</b>{/if}
  {#each counts as count (count)}
    <button
      type="button"
      class={['score', scoreboard[count] > 0 && count]}
      title={meaningOf(count)}
      onclick={() => void open(count)}
    >
      {labelOf(count)} <b>{valueOf(count)}</b>
    </button>
  {/each}
</div>

<style>
  .partition {
    align-self: center;
    font-size: 14px;
  }
  .scores {
    display: flex;
    flex-wrap: wrap;
    margin: 0 -8px 0 auto;
  }
  .score {
    padding: 0 8px;
    border-color: transparent;
    color: var(--ink2);
    font-size: 14px;
    white-space: nowrap;
  }
  b {
    color: var(--ink);
    font-size: 17px;
    font-variant-numeric: tabular-nums;
  }
  .acknowledged b {
    color: var(--ok);
  }
  :is(.failed, .lost) b {
    color: var(--bad);
  }
  :is(.duplicated, .reordered, .outages) b {
    color: var(--warn);
  }
  @media (width < 1024px) {
    .scores {
      order: -1;
      justify-content: space-between;
      width: 100%;
      margin: 0;
    }
    .score {
      padding: 0 2px;
      font-size: 13px;
    }
  }
</style>
