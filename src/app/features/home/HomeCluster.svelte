<script lang="ts" module>
  import { Session } from '../../run/session.svelte';
  import { startSimulator, type SimulatorClient } from '../../run/worker-client';

  let simulator: SimulatorClient | undefined;

  /** A worker that stores nothing, shared by all visits to the home page. */
  function sharedSimulator(): SimulatorClient {
    simulator ??= startSimulator(false);
    return simulator;
  }

  /** The catalogue would load every scenario, and nothing here reads it. */
  class SessionWithoutCatalogue extends Session {
    override refreshCatalogue(): Promise<void> {
      return Promise.resolve();
    }
  }
</script>

<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import { Player } from '../../run/player.svelte';
  import { common } from '../../ui/messages/common';
  import { observeSize } from '../../ui/observe-size';
  import { stageColumns } from '../stage/layout/columns';
  import { phoneStageHeight } from '../stage/layout/layout';
  import Stage from '../stage/Stage.svelte';
  import { home as t } from './messages/home';

  const SCENARIO = 'how-a-record-is-committed';
  /** What is shown with reduced motion. */
  const STILL_STEP = 'tracked';

  const session = new SessionWithoutCatalogue(sharedSimulator());
  const player = new Player(session, { reducedMotion: () => false, asks: () => false });
  const phone = new MediaQuery('width < 700px');
  let size = $state.raw({ width: 0, height: 0 });
  let paused = $state(false);
  const plays = $derived(session.run !== null && !paused && !prefersReducedMotion.current);

  onMount(() => {
    const at = prefersReducedMotion.current ? STILL_STEP : 0;
    void session.open({ type: 'openScenario', scenarioId: SCENARIO, at });
    return () => {
      player.stop();
      void session.close();
    };
  });

  /** Starts playback whenever it has ended, and pauses it in place. */
  function controlPlayback(): void {
    if (plays === player.playing || session.failure !== null) return;
    untrack(() => {
      player.seek(plays && session.wanted >= session.lastFrame ? 0 : session.wanted);
      if (plays) player.playToFrame(session.lastFrame);
    });
  }

  function resized(next: typeof size): void {
    size = next;
    void session.fit((brokers) => stageColumns({ ...next, brokers, phone: phone.current }));
  }
</script>

<figure data-testid="home-cluster" {@attach controlPlayback}>
  <div
    class="stage"
    inert
    style:height={phone.current ? `${phoneStageHeight(3, [])}px` : null}
    {@attach observeSize(resized)}
  >
    {#if session.moment !== null && size.width > 0}
      <Stage
        moment={session.moment}
        {...size}
        phone={phone.current}
        selection={{ kind: 'frame' }}
        onselect={() => undefined}
      />
    {/if}
  </div>
  <figcaption>
    {session.failure === null ? t().clusterCaption : common().chunkLoadFailed}
    {#if !prefersReducedMotion.current}
      <button type="button" onclick={() => (paused = !paused)}
        >{paused ? t().play : t().pause}</button
      >
    {/if}
  </figcaption>
</figure>

<style>
  figure {
    margin: 0;
  }
  .stage {
    height: 372px;
    contain: strict;
  }
  figcaption {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 12px;
    min-height: 28px;
    color: var(--ink2);
    font-size: 14px;
  }
  button {
    flex: none;
    min-width: 64px;
  }
</style>
