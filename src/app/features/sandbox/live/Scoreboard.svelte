<script lang="ts">
  import type { Harm } from '#core/harms';
  import { scoreboardOf } from '#core/scoreboard-of';
  import { grouped, paragraph, roundedDuration } from '#i18n/words';
  import type { FrameData } from '#worker/protocol/index';
  import { getRunContext } from '../../../run/context';
  import t from '#texts/live-sandbox';

  /** What the applications have seen up to the playhead. Each harm is a button that opens its debrief. */
  const { frame }: { frame: FrameData } = $props();
  const { session, debriefing, notify } = getRunContext();
  const { view } = $derived(frame);
  const scoreboard = $derived(
    frame.cluster?.scoreboard ?? scoreboardOf(view, frame.produceRequests),
  );
  const { stuckMs } = $derived(frame.cluster ?? frame);

  interface Score {
    readonly kind: Harm['kind'];
    readonly label: string;
    readonly meaning: string;
    readonly amount: number;
  }

  /** The other counts of a whole cluster are sums. */
  const isOfWorst = $derived(frame.cluster !== undefined);
  const all: readonly Score[] = $derived([
    { kind: 'failed', label: t().failed, meaning: t().failedMeaning, amount: scoreboard.failed },
    { kind: 'lost', label: t().lost, meaning: t().lostMeaning, amount: scoreboard.lost },
    {
      kind: 'duplicated',
      label: t().duplicated,
      meaning: t().duplicatedMeaning,
      amount: scoreboard.duplicated,
    },
    {
      kind: 'reordered',
      label: t().reordered,
      meaning: t().reorderedMeaning,
      amount: scoreboard.reordered,
    },
    {
      kind: 'paused',
      label: isOfWorst ? t().worstOutages : t().outages,
      meaning: isOfWorst ? t().worstOutagesMeaning : t().outagesMeaning,
      amount: scoreboard.withoutWritesMs,
    },
    {
      kind: 'stuck',
      label: t().stuck,
      meaning: isOfWorst ? paragraph([t().stuckMeaning, t().ofWorstPartition]) : t().stuckMeaning,
      amount: stuckMs,
    },
  ]);
  /** The rarer counts appear once they have risen. */
  const scores = $derived(
    all.filter(
      ({ kind, amount }) =>
        amount > 0 || kind === 'lost' || (kind === 'paused' && view.capabilities.network),
    ),
  );

  function valueOf({ kind, amount }: Score): string {
    if (kind !== 'paused' && kind !== 'stuck') return grouped(amount);
    return amount === 0 ? '0 s' : roundedDuration(amount);
  }

  async function open({ kind, amount, meaning }: Score): Promise<void> {
    // A debrief's cause can lead to a moment before the count rose.
    const mayHaveRisen = amount > 0 || debriefing.shown !== null;
    if (mayHaveRisen && (await debriefing.openNewest(kind))) return;
    if (amount === 0) notify(paragraph([meaning, t().noneSoFar]));
    else notify(meaning);
  }
</script>

<div class="scores inline" role="group" aria-label={t().scoreboard} data-testid="scoreboard">
  {#if session.partition !== null}<b class="partition">{session.partition}</b>{/if}
  <span
    class={['score', scoreboard.acknowledged > 0 && 'acknowledged']}
    title={t().acknowledgedMeaning}
  >
    <!-- With acks=0, no broker acknowledges anything. -->
    {view.clients?.includesAcksZero === true ? t().sent : t().acknowledged}
    <b>{grouped(scoreboard.acknowledged)}</b>
  </span>
  {#each scores as score (score.kind)}
    <button
      type="button"
      class={['score', score.amount > 0 && score.kind]}
      title={score.meaning}
      onclick={() => void open(score)}
    >
      {score.label} <b>{valueOf(score)}</b>
      {#if score.amount > 0}<span class="why">{t().why}</span>{/if}
    </button>
  {/each}
</div>

<style>
  .partition {
    font-size: var(--text-s);
  }
  .scores {
    gap: var(--space-1);
    flex-wrap: nowrap;
    overflow-x: auto;
    scrollbar-width: thin;
  }
  .score {
    padding: 0 var(--space-2);
    color: var(--ink2);
    white-space: nowrap;
    outline-offset: -2px;
  }
  b {
    color: var(--ink);
    font-size: var(--text-l);
    font-variant-numeric: tabular-nums;
  }
  .why {
    color: var(--accent);
    text-decoration: underline;
  }
  .acknowledged b {
    color: var(--ok);
  }
  :is(.failed, .lost) b {
    color: var(--bad);
  }
  :is(.duplicated, .reordered, .paused, .stuck) b {
    color: var(--warn);
  }
  @media (width < 1024px) {
    .scores {
      justify-content: space-between;
      width: 100%;
    }
    .score {
      padding: 0 var(--space-1);
      min-width: min-content;
      max-width: 150px;
      font-size: var(--text-xs);
      line-height: 1.1;
      white-space: normal;
    }
  }
</style>
