<script lang="ts">
  import { figureWording } from './figure-wording';
  import { Stage } from '#app/drawing/index';
  import { PROJECTOR_STAGE } from './layout/audience-view';
  import t from '#texts/present';
  import Miniature from './Miniature.svelte';
  import PresenterPane from './PresenterPane.svelte';
  import type { Preview } from './preview';
  import { slideOf } from '#lessons/playlist';
  import TextSlide from './TextSlide.svelte';

  /** The picture and the caption of the next step, or a sentence on why there is none. */
  const { preview }: { preview: Preview | string } = $props();
</script>

<PresenterPane label={t().next}>
  {#snippet head()}
    <b class="to-come">{t().nextHeading}</b>
    {typeof preview === 'string' ? '' : preview.name}
  {/snippet}
  {#if typeof preview === 'string'}
    <p class="body">{preview}</p>
  {:else}
    <Miniature isSlide={'slide' in preview}>
      <div inert data-testid="next-picture">
        {#if 'slide' in preview}
          <TextSlide slide={slideOf(preview.slide)} tag="h2" />
        {:else}
          <Stage
            moment={preview.moment}
            {...figureWording(preview.scenarioId)}
            {...PROJECTOR_STAGE}
          />
        {/if}
      </div>
    </Miniature>
    {#if 'caption' in preview}
      <p class="caption" data-testid="next-sentence">
        {preview.caption}
      </p>
    {/if}
  {/if}
</PresenterPane>

<style>
  div {
    height: 100%;
  }
</style>
