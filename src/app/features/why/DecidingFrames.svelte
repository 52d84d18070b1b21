<script lang="ts">
  import t from '#texts/why';
  import { untrack } from 'svelte';
  import type { FrameData, FrameSentence } from '#worker/protocol/index';
  import { decidingFrames } from '../../run/clock-step';
  import { getRunContext } from '../../run/context';

  /** Ways from the `frame` that ends a run of the clock to those, since `from`, whose numbers decided. */
  const { from, frame }: { from: number; frame: FrameData } = $props();
  const { session, player } = getRunContext();

  let found = $state.raw<{ of: FrameData; lines: readonly FrameSentence[] } | null>(null);
  const lines = $derived(
    found?.of === frame ? found.lines.filter(({ index }) => index !== frame.summary?.frame) : [],
  );

  // Asks again for every frame that is shown.
  $effect(() => {
    const of = frame;
    const request = { type: 'sentences', from, to: of.index } as const;
    untrack(() => {
      void session.attempt(async () => {
        found = { of, lines: decidingFrames((await session.request(request)).sentences) };
      });
    });
  });
</script>

<div class="stack">
  {#each lines as { index, sentence } (index)}
    <button
      type="button"
      class="fine"
      onclick={() => {
        player.seek(index);
      }}
    >
      <b>{t().decidedAtFrame(index)}</b>
      {sentence}
    </button>
  {/each}
</div>

<style>
  button {
    text-align: left;
  }
  b {
    display: block;
    color: var(--accent);
  }
</style>
