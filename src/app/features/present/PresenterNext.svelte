<script lang="ts">
  import { present as t } from './messages/present';
  import type { PresentationNavigator, UpcomingStep } from './navigator.svelte';
  import PresenterPane from './PresenterPane.svelte';
  import { getRunContext } from '../../run/context';

  /** A preview of the next step and its narration. */
  const { navigation }: { navigation: PresentationNavigator } = $props();
  const { session } = getRunContext();
  const { nextStep } = $derived(navigation);

  /** A step without a caption shows the sentence of its frame. */
  async function captionOf({ caption, frame }: UpcomingStep): Promise<string> {
    if (caption !== null || frame === null) return caption ?? '';
    const { sentences } = await session.request({ type: 'sentences', from: frame, to: frame + 1 });
    return sentences[0]?.headline ?? sentences[0]?.sentence ?? '';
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
      {#await captionOf(nextStep) then caption}
        <p>{caption}</p>
      {:catch}
        <p>{t().previewUnavailable}</p>
      {/await}
      {#if nextStep.note !== ''}<p class="second">{nextStep.note}</p>{/if}
    {/if}
  </div>
</PresenterPane>

<style>
  p {
    margin: 0 0 6px;
    white-space: pre-line;
  }
  .second {
    color: var(--ink2);
  }
</style>
