<script lang="ts">
  import t from '#texts/timeline';
  import { getRunContext } from '../../run/context';
  import { JUST_STARTED } from '../../run/pacing';
  import { nearestFrame } from '../../run/playable';
  import { performPlayerKey } from '../../run/player-keys';
  import { preloadRuns } from '../../run/preloading.svelte';
  import { SLIDER_MAX, stepSlider } from '../../run/step-slider';
  import { actionOf, pressOf } from '../../ui/keys';
  import type { Embedding } from './embedding.svelte';
  import { framesOfStops } from './stops';

  /** Where no timeline is shown, this drags through the step on screen. */
  const { embedding }: { embedding: Embedding } = $props();
  const { session, player } = getRunContext();
  preloadRuns(session);

  const stops = $derived(framesOfStops(embedding.scene.stops));
  const from = $derived(nearestFrame(stops, session.index, -1) ?? embedding.scene.range.first);
  const to = $derived(nearestFrame(stops, from, 1) ?? session.lastFrame);
  const times = $derived(session.overview?.playing.times);
  const slider = $derived(stepSlider({ from, to }, times));
</script>

<input
  type="range"
  max={SLIDER_MAX}
  step="any"
  value={slider.valueAt(session.position)}
  aria-label={t().stepSliderName}
  aria-valuetext={t().frameNumber(session.index)}
  onkeydown={(event) => {
    // As everywhere in an embed, the arrow keys go by frames.
    const action = actionOf({ ...pressOf(event), typing: false });
    if (action === null || !performPlayerKey(player, action)) return;
    event.preventDefault();
    event.stopPropagation();
  }}
  oninput={({ currentTarget }) => {
    // The frame at the left end belongs to the step before, whose slider would replace this one.
    player.seek(Math.max(from + JUST_STARTED, slider.positionAt(currentTarget.valueAsNumber)));
  }}
/>

<style>
  input {
    grid-area: scrubber;
    margin: 0;
    padding: 0;
    border: 0;
    cursor: ew-resize;
  }
  @media (width >= 560px) {
    input {
      width: min(50vw - 170px, 480px);
      margin-right: var(--space-3);
    }
  }
</style>
