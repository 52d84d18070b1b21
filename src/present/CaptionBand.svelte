<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Moment } from '#app/run/moment';
  import Clock from './Clock.svelte';

  /** What a presentation or video shows under its stage: the caption, and below it the clock and the steps. */
  interface Props {
    /** Null leaves the clock out. */
    readonly moment: Moment | null;
    readonly children: Snippet;
    readonly steps: Snippet;
  }
  const { moment, children, steps }: Props = $props();
</script>

<section>
  {@render children()}
  <div class={{ timed: moment !== null }}>
    {#if moment !== null}<Clock {moment} />{/if}
    {@render steps()}
  </div>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    height: 100%;
    background: var(--page);
    border-top: 1px solid var(--socket);
  }
  div {
    padding: 0 0 calc(2 * var(--u));
    border-top: 1px solid var(--line);
  }
  .timed {
    display: grid;
    grid-template-columns: calc(130 * var(--u)) minmax(0, 1fr);
    padding-inline: calc(32 * var(--u)) var(--toolbar-width, calc(8 * var(--u)));
  }
</style>
