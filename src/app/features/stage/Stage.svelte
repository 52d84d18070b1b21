<script lang="ts">
  import { common as t } from '../../ui/messages/common';
  import type { Selection } from '../../../core/model';
  import type { Moment } from '../../run/moment';
  import { frameSummary } from './layout/summary';
  import { stageOf } from './model-stages';

  interface Props {
    readonly moment: Moment;
    /** Size in CSS pixels; the stage fills it. */
    readonly width: number;
    readonly height: number;
    /** 1.6 when presenting; without one it follows from the room: 1 at 1280x720, up to 1.5. */
    readonly scale?: number;
    readonly phone?: boolean;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
    /** Moves the window of the logs to an offset, or back to their end; without it the mini-map is a picture. */
    readonly onwindow?: (offset?: number) => void;
  }
  const {
    moment,
    width,
    height,
    scale,
    phone = false,
    selection,
    onselect,
    onwindow,
  }: Props = $props();

  const patterns = $props.id();
  /** Derived separately, so that a failed load is not retried with every frame. */
  const modelId = $derived(moment.frame.view.modelId);
  const stage = $derived(stageOf(modelId).load());
</script>

<svg id={patterns} class="stage" {width} {height} role="group" aria-label={frameSummary(moment)}>
  {#if stage.module !== null}
    <stage.module.default
      {moment}
      {width}
      {height}
      {scale}
      {phone}
      {patterns}
      {selection}
      {onselect}
      {onwindow}
    />
  {:else if stage.failed}
    <text x="16" y="28" font-size="13" fill="var(--ink)">{t().theStageCouldNot}</text>
  {/if}
</svg>

<style>
  .stage {
    display: block;
    user-select: none;
  }
</style>
