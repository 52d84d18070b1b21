<script lang="ts">
  import t from '#texts/shell';
  import type { Overview, RunInfo } from '#worker/protocol/index';
  import { RunTimeline } from '../../drawing';

  /** The timeline of an embedded page. */
  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly phone: boolean;
  }
  const { run, overview, width, phone }: Props = $props();
</script>

<section class="embedded-timeline" aria-label={t().timeline}>
  <RunTimeline {run} {overview} {width} {phone} />
</section>

<style>
  .embedded-timeline {
    border-top: 1px solid var(--line);
    background: var(--page);
    overflow: hidden;
  }
</style>
