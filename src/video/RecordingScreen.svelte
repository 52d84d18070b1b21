<script lang="ts">
  import { Stage } from '#app/drawing/index';
  import { Recording } from './recording.svelte';
  import VideoFrame from './VideoFrame.svelte';
  import { getRunContext } from '#app/run/context';

  /** The page as the recorder sees it: the window is one frame of the video. */
  const context = getRunContext();
  const { session } = context;
  const recording = new Recording(context);
  window.isrscopeFilm = recording;
</script>

<main>
  {#if recording.shown !== undefined}
    <VideoFrame content={recording.shown} />
  {:else if session.moment !== null}
    <Stage moment={session.moment} {...recording.size} />
  {/if}
</main>

<style>
  main {
    flex: 1;
    min-height: 0;
    overflow: hidden;
    background: var(--stage);
    cursor: none;
  }
</style>
