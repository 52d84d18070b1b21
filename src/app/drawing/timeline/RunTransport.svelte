<script lang="ts">
  import { getRunContext } from '../../run/context';
  import { motionOf, type Pace } from '../../run/motion';
  import { clockText, runningClockText } from './layout/clock';
  import t from '#texts/timeline';
  import Transport from './Transport.svelte';

  /** The playback controls of the run in context. */
  const { stacked, isCompact, detailed }: Record<'stacked' | 'isCompact' | 'detailed', boolean> =
    $props();
  const { session, player, debriefing } = getRunContext();

  const { moment } = $derived(session);
  const motion = $derived(moment === null || moment.frame.hidesClock ? null : motionOf(moment));
  const clock = $derived(
    motion === null
      ? ''
      : player.moving
        ? runningClockText(motion, detailed)
        : clockText(motion.elapsedMs, detailed),
  );
  // It takes the place of the speed's label. A debrief has its own button to go on.
  const hasLiveButton = $derived(
    player.canGoLive &&
      debriefing.shown === null &&
      (player.isLive || session.run?.live.from !== null),
  );

  // The clock stops briefly at every event. Keeping the previous pace meanwhile stops the words from flickering.
  let lastPace: Pace = 'still';
  const pace = $derived.by(() => {
    if (!player.playing) lastPace = 'still';
    else if (motion !== null && motion.pace !== 'still') lastPace = motion.pace;
    return lastPace;
  });
  const note = $derived(
    pace === 'still' ? '' : pace === 'slow-motion' ? t().slowMotion : t().fastForward,
  );
</script>

<Transport
  {player}
  {clock}
  {note}
  clockTooltip={t().clockTooltip}
  {stacked}
  {isCompact}
  live={hasLiveButton ? player : null}
  isAtEnd={player.hasPausedLive || session.index >= (session.run?.endsFrom ?? 0)}
  frames={detailed ? session : null}
/>
