<script lang="ts">
  import { getRunContext } from '#app/run/context';
  import { preloadRuns } from '#app/run/preloading.svelte.ts';
  import { SLIDER_MAX } from '#app/run/step-slider';
  import t from '#texts/present';
  import type { Presentation } from './presentation.svelte';

  /** Replays the last movement, or drags through it. */
  const { presentation }: { presentation: Presentation } = $props();
  const { session } = getRunContext();
  preloadRuns(session);
  const { movement } = $derived(presentation);
</script>

<div class={{ empty: movement.isEmpty }}>
  <button
    type="button"
    aria-label={t().replay}
    title="{t().replay} (R)"
    onclick={() => presentation.act({ do: 'replay' })}
  >
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M6 5v5h5M6.5 10a6 6 0 1 1 0 5" /></svg>
  </button>
  <input
    type="range"
    max={SLIDER_MAX}
    value={movement.progress}
    aria-label={t().scrubberName}
    title="{t().scrubberName} ([ ])"
    oninput={({ currentTarget }) => {
      presentation.scrubTo(currentTarget.valueAsNumber);
    }}
  />
</div>

<style>
  div {
    --size: max(var(--target, 24px), 24 * var(--u));
    display: flex;
    gap: var(--space-2);
    padding-inline: var(--space-3);
  }
  .empty {
    visibility: hidden;
  }
  button,
  input {
    width: var(--size);
    height: var(--size);
    min-height: 0;
    margin: 0;
    padding: 0;
  }
  input {
    flex: 1;
    border: 0;
    background: none;
    cursor: ew-resize;
  }
  svg {
    display: block;
    width: 100%;
    fill: none;
    stroke: var(--ink2);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
