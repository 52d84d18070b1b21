<script lang="ts">
  import { onMount } from 'svelte';
  import { INTERNALS } from '../core/internals';
  import ComparisonFrame from './ComparisonFrame.svelte';
  import { Stage } from '../app/drawing';
  import { stageColumns } from '../app/drawing/layout';
  import { stageArea } from './layout/stage-area';
  import { Recording } from './recording.svelte';
  import VideoFrame from './VideoFrame.svelte';
  import { observeSize } from '../app/ui/observe-size';
  import { getRunContext } from '../app/run/context';

  /** The page as the recorder sees it: the window is one frame of the video. */
  const { session } = getRunContext();
  const recording = new Recording(session, fit);

  let width = $state(0);
  let height = $state(0);

  async function fit(): Promise<void> {
    const area =
      recording.stageLevel === null ? stageArea({ width, height }, session.run) : { width, height };
    await session.fit((brokers) => stageColumns({ ...area, brokers }));
  }

  function resized(size: { readonly width: number; readonly height: number }): void {
    ({ width, height } = size);
    void fit();
  }

  onMount(() => {
    window.isrscopeFilm = recording;
    return () => {
      delete window.isrscopeFilm;
    };
  });
</script>

<main
  data-testid="recording"
  data-ready={recording.script === null ? undefined : 'true'}
  {@attach observeSize(resized)}
>
  {#if recording.comparison !== null}
    <ComparisonFrame
      info={recording.comparison.info}
      moment={recording.comparedMoment}
      words={recording.shown.words}
      {width}
      {height}
    />
  {:else if recording.stageLevel !== null && session.moment !== null}
    <Stage
      moment={session.moment}
      {width}
      {height}
      internals={recording.stageLevel === 'internals' ? INTERNALS : (session.run?.internals ?? [])}
      selection={{ kind: 'frame' }}
      onselect={() => undefined}
    />
  {:else if width > 0}
    {@const still = recording.sweep?.stills[recording.shown.position]}
    <VideoFrame
      run={still?.run ?? session.run}
      moment={still?.moment ?? session.moment}
      charted={still?.charted}
      shown={recording.shown}
      scenario={recording.script?.scenario ?? null}
      {width}
      {height}
    />
  {/if}
</main>

<style>
  main {
    flex: 1;
    min-height: 0;
    overflow: hidden;
    cursor: none;
  }
</style>
