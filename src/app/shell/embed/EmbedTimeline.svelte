<script lang="ts">
  import { embed as embedTexts } from '../../features/embed/messages/embed';
  import { shell as t } from '../messages/shell';
  import { milliseconds } from '../../../i18n/words';
  import type { Overview, RunInfo } from '../../../worker/protocol';
  import RunTimeline from '../../features/timeline/RunTimeline.svelte';
  import { getRunContext } from '../../run/context';

  /** The timeline of an embedded page. */
  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly phone: boolean;
  }
  const { run, overview, width, phone }: Props = $props();
  const { session } = getRunContext();
  /** Px of a line with frame and time; in less the frame stands alone. */
  const LONG_LABEL = 480;
  const label = $derived.by(() => {
    const { index, lastFrame, moment } = session;
    if (width < LONG_LABEL) return embedTexts().frameOf(index, lastFrame);
    return t().frameOfT(index, lastFrame, milliseconds(moment?.frame.view.nowMs ?? 0));
  });
</script>

<section class="embedded-timeline" aria-label={t().timeline}>
  <RunTimeline {run} {overview} {width} {phone} {label} />
</section>

<style>
  .embedded-timeline {
    border-top: 1px solid var(--line);
    background: var(--surface);
    overflow: hidden;
  }
</style>
