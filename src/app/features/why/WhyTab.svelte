<script lang="ts">
  import { getRunContext } from '../../run/context';
  import type { PanelProps } from '../../run/panel-props';
  import DecidingFrames from './DecidingFrames.svelte';
  import { clockStepFrom } from './layout/clock-step';
  import WhyPanel from './WhyPanel.svelte';

  const { run, moment }: PanelProps = $props();
  const { session, player, narrative, predictions } = getRunContext();
  const { frame } = $derived(moment);
  const stepFrom = $derived(clockStepFrom(frame, narrative.step));
</script>

<WhyPanel
  {frame}
  beat={narrative.step}
  language={run.language}
  selection={session.selection}
  selectedAnswer={session.selectedAnswer}
  broken={narrative.violations}
  question={predictions.question}
  chosen={predictions.choice}
  onseek={player.seek}
  onclear={() => void session.select({ kind: 'frame' })}
  onchoose={predictions.choose}
  onforget={predictions.reset}
  onreveal={() => {
    if (predictions.question !== null) player.seek(predictions.question.answeredAt);
  }}
/>
{#if stepFrom !== null && session.selection.kind === 'frame' && !player.dragging}
  <DecidingFrames from={stepFrom} {frame} />
{/if}
