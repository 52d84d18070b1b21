<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import { SANDBOX_GOALS, type SandboxGoal } from '#core/sandbox-goal';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../../run/context';
  import { keepFocus } from '../../../ui/keep-focus';
  import { CLUSTER_SANDBOX_HASH } from '../../../ui/routes/route';
  import { textWidth } from '../../../ui/layout/text';
  import { observeSize } from '../../../ui/observe-size';
  import { controlOf } from '../controls/control-of';
  import { callItem, type MenuItem } from '../menu-item';
  import MenuButton from '../MenuButton.svelte';
  import t from '#texts/goals';
  import Callout from './Callout.svelte';
  import { Demonstration } from './demonstration.svelte';
  import { shownGoals } from './shown-goals';
  import Tips from './Tips.svelte';

  /** The sandbox's goals, or the hint for one of them. */
  interface Props {
    readonly run: RunInfo;
    /** In any run, in the order in which they were met. */
    readonly met: readonly SandboxGoal[];
    /** In a phone's top bar, it has one chip, and a hint takes a line of its own. */
    readonly isInTopBar?: boolean;
    /** What follows the goals, and makes way for a hint. */
    readonly children?: Snippet | undefined;
  }
  const { run, met, isInTopBar = false, children }: Props = $props();
  const context = getRunContext();
  const { session, player, story, controls } = context;
  const demonstration = new Demonstration(context);
  onDestroy(demonstration.stop);

  /** In px: what a chip adds to its words, and what the lead, the menu's button and the last link take from the chips. */
  const CHIP = 48;
  const BESIDE_CHIPS = { usual: 170, done: 380 };
  let width = $state(0);
  const chips = $derived.by(() => {
    const widthOf = (goal: SandboxGoal) => CHIP + textWidth(t()[goal], { size: 14, bold: true });
    const shown = shownGoals(
      met,
      isInTopBar ? 0 : width - BESIDE_CHIPS[isDone ? 'done' : 'usual'],
      widthOf,
    );
    if (!isInTopBar) return shown;
    return shown.length > 1 && isFresh ? shown.slice(0, 1) : shown.slice(-1);
  });
  const isDone = $derived(met.length === SANDBOX_GOALS.length);
  const seen = $derived(Math.floor(session.position));
  /** The last goal whose chip has finished its animation. */
  let acknowledged = $state<SandboxGoal | null>(null);
  let asked = $state<SandboxGoal | null>(null);
  const hinted = $derived(demonstration.goal ?? (asked !== null && !isInRun(asked) ? asked : null));
  const metBefore = untrack(() => met.length);
  const newest = $derived(met.length > metBefore ? met.at(-1) : undefined);
  /** Whether the newest goal has been met a moment ago, or live play waits at its step. */
  const isFresh = $derived(newest !== undefined && (newest !== acknowledged || isOnStage(newest)));
  const pointedId = $derived(controls.pointsAt && controlOf(controls.pointsAt)?.id);

  /** Live play computes ahead, so a step counts only once it has been seen. */
  function isInRun(goal: SandboxGoal): boolean {
    const frame = run.goals[goal] ?? Infinity;
    return frame <= seen || (met.includes(goal) && frame < Infinity && !player.isLive);
  }

  function isOnStage(goal: SandboxGoal): boolean {
    const { firstFrame = Infinity, frame = -1 } = story.awaited ?? {};
    return (run.goals[goal] ?? -1) >= firstFrame && (run.goals[goal] ?? -1) <= frame;
  }

  function choose(goal: SandboxGoal): void {
    demonstration.stop();
    asked = isInRun(goal) ? null : goal;
    if (asked === null) void story.revisit(run.goals[goal] ?? 0);
  }

  function allGoals(): readonly MenuItem[] {
    return SANDBOX_GOALS.map((goal) => ({
      ...callItem(`${met.includes(goal) ? '✓' : '○'} ${t()[goal]}`, () => {
        choose(goal);
      }),
      spoken: t()[met.includes(goal) ? 'metGoal' : 'openGoal'](t()[goal]),
    }));
  }

  /** A wire is pointed at by its handle. */
  function pointedControl(): Element | null {
    const control = document.querySelector(`[data-control="${pointedId}"]`);
    return control?.querySelector('.sign') ?? control;
  }

  /** A hint takes the focus. Once its goal is met it stays closed, also after Undo or in a new run. */
  function showHint(hint: HTMLElement): () => void {
    hint.focus({ preventScroll: true });
    return () => {
      asked = null;
    };
  }
</script>

<section
  class={{ 'in-top-bar': isInTopBar, hinting: hinted !== null && demonstration.goal === null }}
  aria-label={t().goals}
  data-testid="goals"
  tabindex="-1"
  {@attach keepFocus}
>
  {#if hinted === null}
    <div class="chips" {@attach observeSize((size) => ({ width } = size))}>
      {#if !isInTopBar}<b>{isDone ? t().allMet : t().canYou}</b>{/if}
      {#each chips as goal (goal)}
        {const isMet = $derived(met.includes(goal))}
        <button
          type="button"
          class={[
            'chip',
            isMet && 'met',
            isMet && isOnStage(goal) && 'on-stage',
            goal === newest && 'new',
          ]}
          aria-label={isMet ? t().metGoal(t()[goal]) : undefined}
          onanimationend={() => (acknowledged = goal)}
          title={isInRun(goal) ? t().replay : t().showHint}
          onclick={() => {
            choose(goal);
          }}
        >
          <i aria-hidden="true">{isMet ? '✓' : '?'}</i>
          {isInTopBar && !isMet ? t().goal(t()[goal]) : t()[goal]}
        </button>
      {/each}
      <MenuButton
        label={t()[isInTopBar ? 'shortCount' : 'count'](met.length, SANDBOX_GOALS.length)}
        title={t().allGoals(met.length, SANDBOX_GOALS.length)}
        isNamedByTitle
        items={allGoals}
      />
      {#if isDone && !isInTopBar && run.partitions.length === 0}
        <a href={CLUSTER_SANDBOX_HASH}>{t().nextStep}</a>
      {/if}
    </div>
    {@render children?.()}
  {:else}
    {const goal = $derived(hinted)}
    <p data-testid="goal-hint" tabindex="-1" {@attach showHint}>
      <b>{t()[goal]}</b>
      {#if !isInTopBar || demonstration.goal === null}
        {t()[`${goal}${run.capabilities.network ? 'Hint' : 'Call'}`]}{/if}
      {#if met.includes(goal) && demonstration.goal === null}{t().metEarlier}{/if}
    </p>
    {#if demonstration.goal === null}
      <button type="button" class="primary" onclick={() => void demonstration.start(goal)}>
        {t().showMe}
      </button>
      <button type="button" class="close" aria-label={t().closeHint} onclick={() => (asked = null)}>
        <X />
      </button>
    {:else}
      <button type="button" onclick={demonstration.cancel}>{t().stop}</button>
    {/if}
  {/if}
  <p class="visually-hidden" role="status">{newest && t().metGoal(t()[newest])}</p>
</section>
{#if pointedId}
  {#key controls.pointsAt}<Callout find={pointedControl} />{/key}
{:else if demonstration.goal === null && !run.isEphemeral}
  <Tips />
{/if}

<style>
  section {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: var(--row-height);
  }
  section > button,
  .chips > :global(:not(.chip)) {
    flex: none;
  }
  .chips {
    flex: 1;
    display: flex;
    align-items: center;
    gap: inherit;
    min-width: min(100%, 470px);
  }
  .chip {
    display: flex;
    align-items: center;
    gap: 6px;
    padding-block: 0;
    border: 1px dashed var(--ink3);
    border-radius: var(--row-height);
    line-height: 1.05;
    text-align: left;
  }
  i {
    color: var(--accent);
    font-style: normal;
    font-weight: 700;
  }
  .met {
    border: 1px solid transparent;
    background: var(--ok-bg);
    color: var(--ok);
    font-weight: 600;
  }
  .met i {
    color: inherit;
  }
  .on-stage {
    background: var(--ok);
    color: var(--on-ink);
  }
  .new {
    animation: met 4s ease-out;
  }
  [data-testid='goal-hint'] {
    line-height: 15px;
    outline: none;
  }
  .close {
    min-width: var(--row-height);
  }
  @keyframes met {
    from {
      box-shadow: 0 0 0 0 var(--ok);
    }
    25%,
    to {
      box-shadow: 0 0 0 12px transparent;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .new {
      animation-timing-function: step-start;
    }
  }
  p b {
    margin-right: var(--space-1);
  }
  .in-top-bar {
    flex: 1 1 0;
    gap: var(--space-1);
    min-width: 0;
    white-space: normal;
  }
  .in-top-bar :is(.chip, p) {
    flex: 1;
    font-size: var(--text-xs);
  }
  .in-top-bar.hinting {
    flex-basis: 100%;
    order: 1;
    padding: 0 0 var(--space-1) var(--space-1);
  }
</style>
