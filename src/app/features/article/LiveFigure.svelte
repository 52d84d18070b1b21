<script lang="ts">
  import { onMount } from 'svelte';
  import { on } from 'svelte/events';
  import { MediaQuery } from 'svelte/reactivity';
  import { runningClockText } from '../../drawing/layout';
  import type { RunContext } from '../../run/context';
  import { motionOf } from '../../run/motion';
  import { stepSlider } from '../../run/step-slider';
  import { WIDE_FIGURES } from './figure-size';
  import FigureStage from './FigureStage.svelte';
  import { CONTROL_EVENT, isPaused, scrubberOf, setFigureState } from './figure-state';

  /** A figure while it plays or is dragged. Its controls are part of the page's HTML. */
  const { context, figure }: { context: RunContext; figure: HTMLElement } = $props();
  const { session, player } = $derived(context);
  const { run, moment } = $derived(session);
  const isWide = new MediaQuery(WIDE_FIGURES);

  const scrubber = $derived(scrubberOf(figure));
  const from = $derived(Number(figure.dataset['from']));
  const to = $derived(run?.steps.find(({ frame }) => frame > from)?.frame ?? from);
  const slider = $derived(stepSlider({ from, to }, session.overview?.playing.times));

  function followControls(): void {
    const position = slider.positionAt(scrubber?.valueAsNumber ?? 0);
    player.seek(position === to && !isPaused(figure) ? from : position);
    if (isPaused(figure)) return;
    void player.playStep().then(() => {
      if (session.restsAt === to && !isPaused(figure)) setFigureState(figure, 'still');
    });
  }

  onMount(() => {
    followControls();
    void session.preload();
    return on(figure, CONTROL_EVENT, followControls);
  });

  const clock = $derived(
    moment === null || moment.frame.hidesClock ? '' : runningClockText(motionOf(moment)),
  );

  $effect(() => {
    if (scrubber === null || moment === null) return;
    scrubber.ariaValueText = player.playing ? null : clock;
    if (player.playing) scrubber.valueAsNumber = slider.valueAt(session.position);
  });
</script>

{#if moment !== null}
  <FigureStage {moment} form={isWide.current ? 'wide' : 'narrow'} />
  <span data-testid="clock">{clock}</span>
{/if}

<style>
  span {
    position: absolute;
    right: 12px;
    bottom: 4px;
    font: 600 var(--text-xs)/1.4 var(--mono);
  }
</style>
