<script lang="ts">
  import { present as t } from './messages/present';
  import type { PresentationNavigator } from './navigator.svelte';
  import { audienceSentenceIn } from './stops';
  import type { RunInfo } from '../../../worker/protocol';
  import PresenterPane from './PresenterPane.svelte';
  import { getRunContext } from '../../run/context';

  /** A preview of the next step and its narration. */
  const { navigation }: { navigation: PresentationNavigator } = $props();
  const { session } = getRunContext();
  const { nextStep } = $derived(navigation);
  const frame = $derived(nextStep?.frame ?? null);
  const { run } = $derived(session);
  const sentence = $derived(
    frame === null || run === null ? t().nextScenario : sentenceAt(run, frame),
  );

  async function sentenceAt({ beats }: RunInfo, at: number): Promise<string> {
    await Promise.resolve();
    const request = { type: 'sentences', from: at, to: at + 1 } as const;
    const { sentences } = await session.request(request);
    const [first] = sentences;
    const narration = beats.find(({ frame: stepFrame }) => stepFrame === at)?.text ?? null;
    return first === undefined ? '' : audienceSentenceIn(session.run, first, narration);
  }
</script>

<PresenterPane label={t().next}>
  {#snippet head()}
    <b class="to-come">{t().nextHeading}</b>
    {nextStep === null ? t().nothing : `${navigation.at + 2} ${nextStep.name}`}
  {/snippet}
  {#snippet aside()}<span>{navigation.next?.asks ? t().afterTheQuestion : ''}</span>{/snippet}
  <!-- A pane that scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0">
    {#if nextStep === null}
      <p>{t().lastStep}</p>
    {:else}
      {#await sentence then caption}
        {@const narration = nextStep.text}
        <!-- The caption is often the narration's first sentence, or all of it. -->
        {@const rest = narration.startsWith(caption) ? narration.slice(caption.length) : narration}
        <p>{caption}</p>
        {#if rest !== ''}<p class="second">{rest}</p>{/if}
      {:catch}
        <p>{t().previewUnavailable}</p>
        <p class="second">{nextStep.text}</p>
      {/await}
    {/if}
  </div>
</PresenterPane>

<style>
  p {
    margin: 0 0 6px;
  }
  .second {
    color: var(--ink2);
  }
</style>
