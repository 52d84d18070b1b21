<script lang="ts">
  import type { Page } from '../../shell/page.svelte';
  import Transport from './Transport.svelte';

  /** The buttons to play and step under the thumb, joined to the page's player. */
  const { page }: { page: Page } = $props();
  const { session, player } = $derived(page);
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
  onbeat={player.beat}
  onend={player.end}
/>
