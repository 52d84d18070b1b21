<script lang="ts">
  import type { RunInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { branchButtons, branchName, branchPoints } from './layout/branches';
  import type { FrameScale } from './layout/scale';
  import { timeline as t } from './messages/timeline';

  /** The row of a run that has branches: a list of them all, and a button where each one diverges. */
  const {
    run,
    scale,
    until,
    width,
    stacked,
  }: { run: RunInfo; scale: FrameScale; until: number; width: number; stacked: boolean } = $props();
  const { runs } = getRunContext();

  const points = $derived(branchPoints(run.family, run.runId));
  const pointOf = (runId: string) => points.find((point) => point.run.runId === runId);
</script>

<div class="branches" class:stacked>
  <div class="list">
    <span aria-hidden="true">{t().branchCount(run.family.length - 1)} ▾</span>
    <select
      aria-label={t().branchList}
      value={run.runId}
      onchange={({ currentTarget }) => {
        const point = pointOf(currentTarget.value);
        if (point !== undefined) runs.openRun(point.run.runId, point.divergesAfter);
      }}
    >
      {#each run.family as member (member.runId)}
        {@const point = pointOf(member.runId)}
        {@const name = branchName(member)}
        <option value={member.runId}>
          {point === undefined ? name : t().branchOption(name, point.divergesAfter)}
        </option>
      {/each}
    </select>
  </div>
  <div class="buttons" style:width="{width}px">
    {#each branchButtons(points, scale, until) as { run: other, divergesAfter, x, label } (other.runId)}
      {@const description = t().openBranchButton(branchName(other), divergesAfter)}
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
  .branches {
    grid-column: 1 / -1;
    position: relative;
    margin-top: -4px;
    padding: 0 12px 4px 24px;
  }
  /* Run titles are too long for the closed list, so it lies invisibly over a short label. */
  .list {
    position: relative;
    z-index: 1;
    display: grid;
    align-items: center;
    width: 130px;
    color: var(--accent);
    font-size: 14px;
  }
  .list > * {
    grid-area: 1 / 1;
  }
  .list:has(:focus-visible) {
    border-radius: 7px;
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
    inset: 0 0 4px auto;
  }
  button {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 2px;
    padding: 0 3px;
    border-color: transparent;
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
  .stacked {
    padding-left: 12px;
  }
  .stacked .buttons {
    display: none;
  }
</style>
