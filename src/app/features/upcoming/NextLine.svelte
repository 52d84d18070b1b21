<script lang="ts">
  import t from '#texts/next-panel';
  import type { ClusterView, LogWindow } from '#core/view';
  import { soonest } from './layout/next';
  import { durationText } from '../../ui/layout/duration';

  /** What is due first as things stand, in one line beside the clock. */
  const { view }: { view: ClusterView<LogWindow> } = $props();
  const next = $derived(soonest(view));
</script>

{#if next !== null}
  <p class="fine" title={next.sentence}>
    {t().nextEvent(
      next.inMs === 0 ? t().now : t().dueIn(durationText(next.inMs ?? 0)),
      next.sentence,
    )}
  </p>
{/if}

<style>
  p {
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
