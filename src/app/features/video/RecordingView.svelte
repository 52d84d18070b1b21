<script lang="ts">
  import { onMount } from 'svelte';
  import { stageArea } from './layout/stage-area';
  import { stageColumns } from '../stage/layout/columns';
  import { Recording } from './recording.svelte';
  import VideoFrame from './VideoFrame.svelte';
  import { observeSize } from '../../ui/observe-size';
  import { getRunContext } from '../../run/context';

  /** A page that is filmed: its window is one picture of the film. */
  const { session } = getRunContext();
  const film = new Recording(session);

  let width = $state(0);
  let height = $state(0);

  function resized(size: { readonly width: number; readonly height: number }): void {
    ({ width, height } = size);
    const room = stageArea({ width, height });
    void session.fit((brokers) => stageColumns({ ...room, brokers }));
  }

  onMount(() => {
    window.isrscopeFilm = film;
    return () => {
      delete window.isrscopeFilm;
    };
  });
</script>

<main
  data-testid="film"
  data-ready={film.script === null ? undefined : 'true'}
  {@attach observeSize(resized)}
>
  {#if width > 0}
    <VideoFrame
      run={session.run}
      moment={session.moment}
      shown={film.shown}
      scenario={film.script?.scenario ?? null}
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
