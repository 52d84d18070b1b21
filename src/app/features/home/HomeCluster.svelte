<script lang="ts" module>
  import { Session } from '../../run/session.svelte';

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
  import type { Selection } from '../../../core/model';
  import { getRunContext } from '../../run/context';
  import { RunPlayer } from '../../run/run-player.svelte';
  import { common } from '../../ui/messages/common';
  import { observeSize } from '../../ui/observe-size';
  import { newSandbox } from '../sandbox/new-sandbox';
  import { Stage } from '../../drawing';
  import { stageColumns, phoneStageHeight } from '../../drawing/layout';
  import { home as t } from './messages/home';
  import LegendButton from '../../ui/LegendButton.svelte';

  /** With reduced motion, the cluster stands still after this long, when it has a few records. */
  const STILL_MS = 7_000;

  const page = getRunContext();
  const session = new SessionWithoutCatalogue(page.simulator);
  const player = new RunPlayer(session, { reducedMotion: () => false, asks: () => false });
  const phone = new MediaQuery('width < 700px');
  let size = $state.raw({ width: 0, height: 0 });
  let paused = $state(false);
  let isLeaving = $state(false);
  const plays = $derived(
    player.canGoLive && !paused && !isLeaving && !prefersReducedMotion.current,
  );

  onMount(() => {
    void open();
    return () => {
      player.stop();
      void session.close();
    };
  });

  async function open(): Promise<void> {
    const { modelId, config, title } = newSandbox();
    await session.create(modelId, config, { scenarioId: null, title, ephemeral: true });
    if (session.run === null || !prefersReducedMotion.current) return;
    await session.advanceLive(session.run.live.endMs + STILL_MS);
    await session.seek(session.lastFrame);
  }

  function controlPlayback(): void {
    if (plays !== player.playing && session.failure === null) untrack(player.toggle);
  }

  /** Continues this very run in the sandbox, where a broker that was clicked crashes. */
  async function act(selection: Selection): Promise<void> {
    if (isLeaving || session.run === null) return;
    const { runId } = session.run;
    isLeaving = true;
    player.stop();
    await session.settled();
    if (!(await page.runs.takeOver(runId))) isLeaving = false;
    else if (selection.kind === 'broker')
      page.commands.perform({ type: 'crash', node: selection.broker });
    else page.player.goLive();
  }

  function resized(next: typeof size): void {
    size = next;
    void session.fit((brokers) => stageColumns({ ...next, brokers, phone: phone.current }));
  }
</script>

<figure data-testid="home-cluster" {@attach controlPlayback}>
  <div
    class="stage"
    style:height={phone.current ? `${phoneStageHeight(3, [])}px` : null}
    {@attach observeSize(resized)}
  >
    {#if session.moment !== null && size.width > 0}
      <Stage
        moment={session.moment}
        {...size}
        phone={phone.current}
        selection={{ kind: 'frame' }}
        onselect={(selection: Selection) => void act(selection)}
      />
    {/if}
  </div>
  <figcaption>
    {session.failure === null ? t().clusterCaption : common().chunkLoadFailed}
    {#if !prefersReducedMotion.current}
      <button type="button" onclick={() => (paused = !paused)}>
        {paused ? t().play : t().pause}
      </button>
    {/if}
    <LegendButton of={{ modelId: 'kafka', hasCluster: false }} />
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
