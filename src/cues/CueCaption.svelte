<script lang="ts">
  import Told from '#app/features/story/Told.svelte';
  import Blocks from '#app/ui/Blocks.svelte';
  import t from '#texts/present';
  import type { Excursion } from './excursion.svelte';
  import { answerLine } from './stops';

  /** The words of an excursion's cue. While it plays, only its name. */
  const { excursion }: { excursion: Excursion } = $props();
  const { cue, step, inset } = $derived(excursion);
  const lead = $derived.by(() => {
    if (cue?.kind === 'step' && cue.answers !== null) return answerLine(cue.answers);
    if (cue?.kind === 'guess') return t().guessFirst;
    return cue?.choice ? t().chosen(cue.choice.text) : undefined;
  });
  /** An author's conclusion need not say what the safer setting costs. */
  const prices = $derived(
    cue?.kind === 'comparison' && cue.isOutcome
      ? (cue.info.verdict?.price.filter((price) => !cue.text.includes(price)) ?? [])
      : [],
  );
</script>

<div data-testid="caption-text" class="stack">
  <Told text={excursion.caption} lead={inset.playing ? undefined : lead} />
  {#if !inset.playing && cue?.kind !== 'slide'}
    {#each prices as price (price)}<p class="muted">{price}</p>{/each}
    {#if step?.blocks !== undefined}<Blocks blocks={step.blocks} />{/if}
  {/if}
</div>
