<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { RunInfo } from '../../../worker/protocol';
  import { branchLines } from './layout/branches';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';

  /** What opens another run of the family: over its line, above the slider. */
  const {
    run,
    layout,
    scale,
    until,
    onopenrun,
  }: {
    run: RunInfo;
    layout: Layout;
    scale: FrameScale;
    until: number;
    onopenrun: (runId: string, frame: number) => void;
  } = $props();
  const { lines } = $derived(branchLines(run.family, run.runId, layout, scale, until));
</script>

{#each lines as line (line.runId)}
  <button
    type="button"
    title={t().open(line.title)}
    aria-label={t().openWhichPartsFrom(line.title, line.partsAt)}
    style:left="{line.hit.x}px"
    style:width="{line.hit.width}px"
    style:top="{line.end.y - 6}px"
    onclick={() => {
      onopenrun(line.runId, line.partsAt);
    }}
  ></button>
{/each}

<style>
  button {
    position: absolute;
    height: 13px;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: 4px;
    background: none;
    cursor: pointer;
  }
  button:hover {
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  button:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 0;
  }
</style>
