<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { branchButtons, branchName, branchPoints } from './layout/branches';
  import type { FrameScale } from './layout/scale';
  import t from '#texts/timeline';

  /** A list of a run's branches, and a button where each one diverges. They lie in the tracks' margins, so the stage keeps its size. */
  const {
    run,
    scale,
    until,
    stacked,
  }: { run: RunInfo; scale: FrameScale; until: number; stacked: boolean } = $props();
  const { runs } = getRunContext();

  const points = $derived(branchPoints(run.family, run.runId));
  const pointOf = (runId: string) => points.find((point) => point.run.runId === runId);
</script>

<div class={{ stacked }}>
  <div class="list">
    <span aria-hidden="true">{t().branchCount(run.family.length - 1)} <ChevronDown /></span>
    <select
      aria-label={t().branchList}
      value={run.runId}
      onchange={({ currentTarget }) => {
        const point = pointOf(currentTarget.value);
        if (point !== undefined) runs.openRun(point.run.runId, point.divergesAfter);
      }}
    >
      {#each run.family as member (member.runId)}
        {const point = $derived(pointOf(member.runId))}
        {const name = $derived(branchName(member))}
        <option value={member.runId}>
          {point === undefined ? name : t().branchOption(name, point.divergesAfter)}
        </option>
      {/each}
    </select>
  </div>
  <div class={['buttons', { 'above-names': run.isOwn }]}>
    {#each branchButtons(points, scale, until) as { run: other, divergesAfter, x, label } (other.runId)}
      {const description = $derived(t().openBranchButton(branchName(other), divergesAfter))}
      <button
        type="button"
        aria-label={description}
        title={description}
        style:left="{x - 8}px"
        onclick={() => {
          runs.openRun(other.runId, divergesAfter);
        }}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M4,1v3q0,5,5,5h5m-3,-3l3,3l-3,3" />
        </svg>
        {label}
      </button>
    {/each}
  </div>
</div>

<style>
  /* Run titles are too long for the closed list, so it lies invisibly over a short label. */
  .list {
    position: absolute;
    bottom: 2px;
    left: 4px;
    z-index: 3;
    display: grid;
    grid-template-columns: 62px;
    align-items: center;
    color: var(--accent);
    line-height: 1.1;
  }
  .list > * {
    grid-area: 1 / 1;
  }
  .list:has(:focus-visible) {
    border-radius: var(--radius-m);
    outline: 2px solid var(--accent);
  }
  select {
    width: 100%;
    padding-block: 0;
    opacity: 0;
    cursor: pointer;
  }
  .buttons {
    position: absolute;
    inset: -17px 0 auto;
    z-index: 3;
  }
  .above-names {
    top: -23px;
  }
  button {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 2px;
    padding: 0 3px;
    min-height: 24px;
    color: var(--accent);
    font-size: inherit;
    white-space: nowrap;
  }
  svg {
    width: 16px;
    height: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  /* Under stacked controls there is room only for the list. */
  .stacked .buttons {
    display: none;
  }
  /* The caption's buttons are directly above the timeline. */
  @media (width < 1024px) {
    .buttons {
      display: none;
    }
  }
</style>
