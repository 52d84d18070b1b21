<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { RunInfo } from '../../../worker/protocol';
  import { branchPoints, branchLines } from './layout/branches';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';

  /** The family's runs as a list, where their lines have no room. */
  const {
    run,
    layout,
    scale,
    until,
    phone,
    onopenrun,
  }: {
    run: RunInfo;
    layout: Layout;
    scale: FrameScale;
    until: number;
    phone: boolean;
    onopenrun: (runId: string, frame: number) => void;
  } = $props();
  const branches = $derived(branchPoints(run.family, run.runId));
  const { left } = $derived(branchLines(run.family, run.runId, layout, scale, until));

  function choose(runId: string): void {
    const branch = branches.find((each) => each.run.runId === runId);
    if (branch !== undefined) onopenrun(runId, branch.partsAt);
  }
</script>

{#if left > 0}
  <select
    class:phone
    aria-label={t().branchesOfThisRun}
    value={run.runId}
    onchange={(event) => {
      choose(event.currentTarget.value);
    }}
  >
    {#each run.family as member (member.runId)}
      {@const parting = branches.find((each) => each.run.runId === member.runId)}
      <option value={member.runId}
        >{member.title}{parting === undefined ? '' : t().partsAfterFrame(parting.partsAt)}</option
      >
    {/each}
  </select>
{/if}

<style>
  select {
    pointer-events: auto;
    flex: 0 0 clamp(130px, 100vw - 1150px, 280px);
    min-width: 0;
    text-overflow: ellipsis;
    height: 26px;
    min-height: 0;
    margin: 3px 0 auto 12px;
    padding: 0 6px;
    border: 1px solid var(--ink3);
    border-radius: 7px;
    background: var(--surface);
    color: var(--ink);
    font: 12px/1 var(--sans);
  }
  .phone {
    flex: 0 100 170px;
    height: 24px;
    margin: 0 4px 0 12px;
    border: 0;
    background: none;
    color: var(--accent);
    text-align: right;
  }
</style>
