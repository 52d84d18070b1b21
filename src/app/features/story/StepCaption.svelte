<script lang="ts">
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { foreign } from '#i18n/format';
  import t from '#texts/caption';
  import type { RunInfo } from '#worker/protocol/index';
  import { StepCode } from '../../drawing';
  import { captionText, withUnitsJoined } from '../../drawing/layout';
  import { getRunContext } from '../../run/context';
  import NamedMetrics from '../metrics/NamedMetrics.svelte';

  /** What the stage shows, as a headline and its reason. While a step plays, only its name. */
  const { run }: { run: RunInfo } = $props();
  const { caption, story } = getRunContext();
  /** A headline with more characters than this gets the size of running text. */
  const LONG_HEADLINE = 110;

  const { headline, explanation } = $derived(captionText(withUnitsJoined(caption.text)));
  const code = $derived(caption.isAhead ? undefined : caption.step?.code);
</script>

<div
  class:ahead={caption.isAhead}
  style:--headline={headline.length > LONG_HEADLINE ? 'var(--reading)' : undefined}
  data-testid="caption-text"
  lang={caption.step === null ? undefined : foreign(run.language)}
>
  {#if headline !== ''}<h2>{headline}</h2>{/if}
  <p>{explanation}</p>
</div>
{#if code !== undefined}<StepCode {...code} />{/if}
<NamedMetrics />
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
  p {
    color: var(--ink2);
    font-size: var(--reading);
    line-height: 1.45;
  }
  p:not(:empty) {
    margin-top: 0.4em;
  }
  button {
    justify-self: start;
    margin-left: -4px;
  }
</style>
