<script lang="ts">
  import Transport from './Transport.svelte';
  import { getRunContext } from '../../run/context';

  /** The phone's playback buttons, connected to the run in context. */
  const { session, player } = getRunContext();
</script>

<Transport
  phone
  playing={player.playing}
  speed={player.speed}
  atStart={session.index === 0}
  atEnd={session.index >= session.lastFrame}
  onplay={player.toggle}
  onspeed={player.setSpeed}
  onstep={player.step}
  onbeat={player.lessonStep}
  onend={player.end}
/>
