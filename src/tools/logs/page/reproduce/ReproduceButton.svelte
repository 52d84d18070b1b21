<script lang="ts">
  import type { ClusterEvidence, PartitionEvidence } from '../../evidence';
  import { goalOf, type Goal } from '../../reproduce/goal';
  import type { Obstacle, ReproducedRun } from '../../reproduce/reproduction';
  import { getRunContext } from '#app/run/context';
  import LoadFailure from '#app/ui/LoadFailure.svelte';
  import t from '#texts/reproduce';
  import { openAsRun } from './open-as-run';
  import { search } from './search';
  import { caveatsOf, departsFrom, obstacleText } from './wording';

  /** Searches for a run with the partition's states and opens it. It must be inside the page's own run context. */
  interface Props {
    readonly partition: PartitionEvidence;
    readonly cluster: ClusterEvidence;
    /** Whether the logs have another topic of the same name, which `partition` leaves out. */
    readonly isRecreated: boolean;
  }
  const { partition, cluster, isRecreated }: Props = $props();
  const context = getRunContext();

  type Status =
    | { readonly kind: 'idle' | 'failed' }
    | { readonly kind: 'searching'; readonly share: number }
    | { readonly kind: 'notFound'; goal: Goal; obstacle: Obstacle; run: ReproducedRun | null };
  let status = $state.raw<Status>({ kind: 'idle' });
  let searching: AbortController | null = null;

  async function start(): Promise<void> {
    const { signal } = (searching = new AbortController());
    const goal = $state.snapshot(goalOf(partition, cluster));
    status = { kind: 'searching', share: 0 };
    try {
      const found = await search(goal, (share) => (status = { kind: 'searching', share }), signal);
      if (found === null) return;
      if (found.obstacle !== null) status = { kind: 'notFound', goal, ...found };
      else {
        status = { kind: 'idle' };
        await open(found.run, goal);
      }
    } catch {
      status = { kind: 'failed' };
    }
  }

  function cancel(): void {
    searching?.abort();
    status = { kind: 'idle' };
  }

  $effect(() => {
    // A search and its result belong to one partition.
    partition;
    return cancel;
  });

  async function open(run: ReproducedRun, goal: Goal): Promise<void> {
    // The notice outlives this component and its props.
    const isPartial = isRecreated;
    const isOpen = await openAsRun(context, t().runTitle, run, {
      departs: isPartial || departsFrom(goal, run),
      label: () => t().noticeLabel,
      explanation: () => t().noticeExplanation,
      caveats: () => [...(isPartial ? [t().oneTopic] : []), ...caveatsOf(run, goal)],
    });
    if (isOpen) await context.session.seek(run.matches[0]?.frame ?? 0);
  }
</script>

<div class="inline" data-testid="reproduce">
  {#if status.kind === 'searching'}
    <label class="inline">{t().searching} <progress value={status.share}></progress></label>
  {/if}
  <!-- One button for both, so that it keeps the focus. -->
  <button
    type="button"
    title={status.kind === 'searching' ? undefined : t().reproduceHint}
    onclick={({ detail }) => {
      if (status.kind !== 'searching') void start();
      // The second click of a double click must not cancel.
      else if (detail < 2) cancel();
    }}
  >
    {status.kind === 'searching' ? t().cancelButton : t().reproduceButton}
  </button>
  {#if status.kind === 'failed'}
    <div class="callout"><LoadFailure /></div>
  {:else if status.kind === 'notFound'}
    {const { goal, obstacle, run } = $derived(status)}
    <p class="callout inline" role="alert">
      {obstacleText(obstacle, goal)}
      {#if obstacle.kind === 'noHistory'}{t().noHistoryAdvice}{/if}
      {#if run !== null}
        <button type="button" onclick={() => void open(run, goal)}>
          {t().partialButton(run.matches.length)}
        </button>
      {/if}
    </p>
  {/if}
</div>

<style>
  progress {
    width: 80px;
    accent-color: var(--accent);
  }
  .callout {
    flex-basis: 100%;
    max-width: 70ch;
  }
</style>
