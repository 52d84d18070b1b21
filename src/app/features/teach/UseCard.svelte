<script lang="ts">
  import type { Snippet } from 'svelte';
  import LessonPicture from '../library/LessonPicture.svelte';

  /** What surrounds the stage: a screen above an audience, a player, a caption and a pencil, a web page, and a checklist. */
  const SURROUNDINGS = {
    talk: 'M14 12h172M34 148a16 12 0 0 1 32 0M84 148a16 12 0 0 1 32 0M134 148a16 12 0 0 1 32 0M50 131a6 6 0 1 1 .1 0M100 131a6 6 0 1 1 .1 0M150 131a6 6 0 1 1 .1 0',
    video: 'M24 121v20l17-10zM54 131h42m12 0h70M102 137a6 6 0 1 1 .1 0',
    lesson: 'M22 125h110M22 139h70M150 142l3-10 15-15 7 7-15 15z',
    embed: 'M22 6h90M34 121l-11 10 11 10M51 119l-8 24M60 121l11 10-11 10M88 125h90M88 138h64',
    tasks: 'M23 122l4 4 8-9M48 123h110M23 134h11v11h-11zM48 140h80',
  };

  /** One way to teach with the stage. `children` are its controls. */
  interface Props {
    readonly use: keyof typeof SURROUNDINGS;
    readonly scenarioId: string;
    readonly title: string;
    readonly summary: string;
    readonly children: Snippet;
  }
  const { use, scenarioId, title, summary, children }: Props = $props();
</script>

<li class="card stack">
  <div class="picture">
    <svg viewBox="0 0 200 154" aria-hidden="true"><path d={SURROUNDINGS[use]} /></svg>
    <div class="card flush">
      {#key scenarioId}<LessonPicture {scenarioId} />{/key}
    </div>
  </div>
  <h2>{title}</h2>
  <p class="muted">{summary}</p>
  {@render children()}
</li>

<style>
  li {
    grid-template-rows: auto auto 1fr;
  }
  .picture {
    position: relative;
    border-radius: var(--radius-m);
    background: var(--isr);
  }
  .flush {
    position: absolute;
    inset: 9% 10% auto;
  }
  path {
    fill: none;
    stroke: var(--accent);
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
