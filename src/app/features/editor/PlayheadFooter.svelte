<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { getRunContext } from '../../run/context';
  import t from '#texts/editor';

  /** A tab's main action, which happens at the playhead, between buttons that move the playhead by one event. */
  const { action, onaction }: { action: string; onaction: () => void } = $props();
  const { player } = getRunContext();
</script>

<footer>
  <button
    type="button"
    aria-label={t().previousEvent}
    title={t().previousEvent}
    onclick={player.step.bind(player, -1)}
  >
    <ChevronLeft />
  </button>
  <button type="button" class="primary" onclick={onaction}>{action}</button>
  <button
    type="button"
    aria-label={t().nextEvent}
    title={t().nextEvent}
    onclick={player.step.bind(player, 1)}
  >
    <ChevronRight />
  </button>
</footer>

<style>
  button {
    min-width: 44px;
  }
  .primary {
    flex: 1;
  }
</style>
