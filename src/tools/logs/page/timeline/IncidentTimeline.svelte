<script lang="ts">
  import type { Brokers } from '../../evidence';
  import type { ExplainedEvent } from '../../explain/explanation';
  import { timeParts } from '../../explain/time';
  import { observeSize } from '#app/ui/observe-size';
  import type { Player } from '#app/run/player.svelte.ts';
  import { tracksOf } from './tracks';
  import Tracks from './Tracks.svelte';
  import Transport from './Transport.svelte';
  import t from '#texts/incident-stage';
  import timeline from '#texts/timeline';

  interface Props {
    readonly events: readonly ExplainedEvent[];
    readonly brokers: Brokers;
    readonly player: Player;
    readonly phone: boolean;
  }
  const { events, brokers, player, phone }: Props = $props();

  /** In a timeline narrower than this, the controls are above the tracks instead of beside them. */
  const STACK_BELOW = 640;
  const CONTROLS_WIDTH = 190;

  let fullWidth = $state(0);
  const stacked = $derived(fullWidth < STACK_BELOW);
  const width = $derived(stacked ? fullWidth : fullWidth - CONTROLS_WIDTH);
  const drawn = $derived(tracksOf(events, { brokers, width, touch: phone }));
  const event = $derived(events[player.index]);
  const time = $derived(event?.time ?? null);
  const parts = $derived(time === null ? null : timeParts(time));
  const clock = $derived(parts?.clock ?? '–');
  const note = $derived(
    parts === null ? t().timeUnknown : event?.timeInherited === true ? t().orLater : parts.date,
  );
  const valueText = $derived(
    timeline().positionAtStep(
      timeline().position(player.index, player.lastFrame, parts?.clock ?? note),
      event?.headline ?? '',
    ),
  );
</script>

<div
  class="timeline"
  data-timeline
  style:grid-template-columns={stacked ? '100%' : `${CONTROLS_WIDTH}px minmax(0, 1fr)`}
  {@attach observeSize((size) => (fullWidth = size.width))}
>
  {#if width > 0}
    <Transport {player} {clock} {note} clockTooltip={t().clockTooltip} {stacked} />
    <Tracks {drawn} {width} position={player.position} {valueText} onseek={player.seek} />
  {/if}
</div>

<style>
  .timeline {
    position: relative;
    display: grid;
    min-height: 104px;
    background: var(--page);
    color: var(--ink2);
    font-size: var(--text-xs);
    user-select: none;
    -webkit-user-select: none;
  }
</style>
