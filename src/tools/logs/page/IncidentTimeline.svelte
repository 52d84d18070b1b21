<script lang="ts">
  import type { Brokers } from '../evidence';
  import type { ExplainedEvent } from '../explain/explanation';
  import { timeParts } from '../explain/time';
  import { Timeline, Tracks, Transport } from '#app/drawing/index';
  import type { Player } from '#app/run/player.svelte.ts';
  import { tracksOf } from './layout/tracks';
  import t from '#texts/incident-stage';
  import timeline from '#texts/timeline';

  interface Props {
    readonly events: readonly ExplainedEvent[];
    readonly brokers: Brokers;
    readonly player: Player;
    readonly phone: boolean;
  }
  const { events, brokers, player, phone }: Props = $props();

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

<Timeline>
  {#snippet children(width, stacked)}
    {const drawn = $derived(tracksOf(events, { brokers, width, touch: phone }))}
    <Transport {player} {clock} {note} clockTooltip={t().clockTooltip} {stacked} />
    <Tracks
      {drawn}
      names={drawn.names}
      {width}
      frames={events.length}
      position={player.position}
      {valueText}
      onseek={player.seek}
    />
  {/snippet}
</Timeline>
