<script lang="ts">
  import type { RunInfo } from '../../../worker/protocol';
  import { branchLines } from './layout/branches';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';

  const {
    run,
    layout,
    scale,
    until,
  }: {
    run: RunInfo;
    layout: Layout;
    scale: FrameScale;
    until: number;
  } = $props();
  const { lines } = $derived(branchLines(run.family, run.runId, layout, scale, until));
</script>

{#each lines as line (line.runId)}
  <path class="line" d={line.path} />
  {#if line.end.isOpen}
    <path class="line" d="M{line.end.x - 4},{line.end.y - 3.5}l4,3.5l-4,3.5" />
  {:else}
    <path class="stop" d="M{line.end.x},{line.end.y - 4}v8" />
  {/if}
  {#if line.label !== null}
    <text x={line.label.x} y={line.label.y}>{line.label.text}</text>
  {/if}
{/each}

<style>
  path {
    fill: none;
    stroke: var(--ink3);
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .stop {
    stroke-width: 2.4;
  }
  text {
    font-size: 11px;
    fill: var(--ink2);
  }
</style>
