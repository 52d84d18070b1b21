<script lang="ts">
  import { present as t } from './messages/present';
  import type { Presentation } from './presentation.svelte';
  import { PROJECTOR_STAGE } from './layout/audience-view';
  import PresenterPane from './PresenterPane.svelte';
  import PresentationScreen from './PresentationScreen.svelte';
  import LegendButton from '../../ui/LegendButton.svelte';
  import TextSlide from './TextSlide.svelte';

  /** What the audience currently sees. */
  const { presentation, pointing }: { presentation: Presentation; pointing: boolean } = $props();
  const { navigation } = $derived(presentation);
  let paneWidth = $state(756);
  let paneHeight = $state(307);
  /** The stage is laid out as on a projector, and then scaled down. */
  const { width, height } = PROJECTOR_STAGE;
  const room = $derived(
    [
      presentation.link.connected ? t().audienceConnected : t().audienceDisconnected,
      ...(presentation.black ? [t().blackedOut] : []),
      ...(presentation.zoom === null ? [] : [t().zoomedOnBroker(presentation.zoom)]),
    ].join(t().comma),
  );
</script>

<PresenterPane label={t().now}>
  {#snippet head()}<b>{t().nowHeading}</b>
    {navigation.at + 1}
    {navigation.beats[navigation.at]?.name ?? ''}{/snippet}
  {#snippet aside()}<span data-testid="room-state">{room}</span><LegendButton />{/snippet}
  <div
    class="screen"
    style:aspect-ratio="{width} / {height}"
    bind:clientWidth={paneWidth}
    bind:clientHeight={paneHeight}
  >
    <div
      class="room"
      style:width="{width}px"
      style:height="{height}px"
      style:transform="scale({Math.min(paneWidth / width, paneHeight / height)})"
    >
      {#if presentation.slide === null}
        <PresentationScreen {presentation} {pointing} onpoint={presentation.point} />
      {:else}
        <div class="slide"><TextSlide slide={presentation.slide} tag="h2" /></div>
      {/if}
    </div>
  </div>
  {#if presentation.slide === null}<p data-testid="now-sentence">{presentation.sentence}</p>{/if}
</PresenterPane>

<style>
  span {
    margin-left: auto;
  }
  .screen {
    position: relative;
    flex: none;
    width: 100%;
    max-height: var(--screen-most, 46vh);
    overflow: hidden;
    background: var(--bg);
  }
  .room {
    position: absolute;
    transform-origin: 0 0;
  }
  .slide {
    --u: 0.8px;
    display: contents;
  }
  p {
    margin: 0;
    padding: 6px 14px;
    border-top: 1px solid var(--line);
    font-size: 14px;
  }
</style>
