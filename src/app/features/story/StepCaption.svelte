<script lang="ts">
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { foreign } from '#i18n/format';
  import t from '#texts/caption';
  import type { RunInfo } from '#worker/protocol/index';
  import { StepCode } from '../../drawing';
  import { getRunContext } from '../../run/context';
  import { excursionChunk } from '../../run/excursion-chunk';
  import ChunkOutlet from '../../ui/ChunkOutlet.svelte';
  import NamedMetrics from '../metrics/NamedMetrics.svelte';
  import Told from './Told.svelte';

  /** What the stage shows, as a headline and its reason. While a step plays, only its name. */
  const { run }: { run: RunInfo } = $props();
  const { caption, player, story, prompts } = getRunContext();
  const code = $derived(caption.isAhead ? undefined : caption.step?.code);
  const blocks = $derived(caption.isAhead ? undefined : caption.step?.blocks);
</script>

{#if prompts.isCovered}
  {#if prompts.excursion !== null && excursionChunk.module !== null}
    <excursionChunk.module.CueCaption excursion={prompts.excursion} />
  {/if}
{:else}
  <div
    class={{ ahead: caption.isAhead }}
    data-testid="caption-text"
    lang={caption.step === null ? undefined : foreign(run.language)}
  >
    <Told
      text={caption.text}
      lead={caption.isAhead && !player.playing ? t().onTheWay : undefined}
      reason={caption.eventSentence && t().soFar(caption.eventSentence)}
    />
  </div>
  {#if code !== undefined}<StepCode {...code} />{/if}
  {#if blocks !== undefined}
    <ChunkOutlet chunk={excursionChunk}>
      {#snippet children({ Blocks })}<Blocks {blocks} />{/snippet}
    </ChunkOutlet>
  {/if}
  <NamedMetrics />
{/if}
{#if story.awaited !== null}
  <button type="button" class="text-button" onclick={story.replay}>
    <RotateCcw />
    {t().replayButton}
  </button>
{/if}

<style>
  .ahead {
    color: var(--ink2);
  }
  button {
    justify-self: start;
    margin-left: -4px;
  }
</style>
