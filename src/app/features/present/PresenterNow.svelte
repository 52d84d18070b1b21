<script lang="ts">
  import { present as t } from './messages/present';
  import type { Presentation } from './presentation.svelte';
  import PresenterPane from './PresenterPane.svelte';
  import PresentationStage from './PresentationStage.svelte';

  /** What the room sees just now. */
  const { talk, pointing }: { talk: Presentation; pointing: boolean } = $props();
  const { course } = $derived(talk);
  let paneWidth = $state(756);
  /** The room's smallest stage, drawn as the room has it and made smaller. */
  const ROOM_WIDTH = 1280;
  const room = $derived(
    [
      talk.link.connected ? t().roomWindowConnected : t().noRoomWindow,
      ...(talk.black ? [t().black] : []),
      ...(talk.zoom === null ? [] : [t().zoomOnBroker2(talk.zoom)]),
    ].join(t().comma),
  );
</script>

<PresenterPane label={t().now}>
  {#snippet head()}<b>{t().now2}</b> {course.at + 1} {course.beats[course.at]?.name ?? ''}{/snippet}
  {#snippet aside()}<span data-testid="room-state">{room}</span>{/snippet}
  <div class="screen" bind:clientWidth={paneWidth}>
    <div class="room" style:transform={`scale(${paneWidth / ROOM_WIDTH})`}>
      <PresentationStage {talk} {pointing} onpoint={talk.point} />
    </div>
  </div>
  <p data-testid="now-sentence">{talk.sentence}</p>
</PresenterPane>

<style>
  .screen {
    position: relative;
    flex: none;
    aspect-ratio: 1280 / 480;
    max-height: var(--screen-most, 46vh);
    overflow: hidden;
    background: var(--bg);
  }
  .room {
    width: 1280px;
    height: 480px;
    transform-origin: 0 0;
  }
  p {
    margin: 0;
    padding: 6px 14px;
    border-top: 1px solid var(--line);
    font-size: 14px;
  }
</style>
