<script lang="ts">
  import { untrack } from 'svelte';
  import type { Answer, FrameData } from '#worker/protocol/index';
  import { MediaQuery } from 'svelte/reactivity';
  import { clockText } from '../../drawing/layout';
  import { getRunContext } from '../../run/context';
  import type { PanelProps } from '../../run/panel-props';
  import PlayedVerdict from '../lesson/PlayedVerdict.svelte';
  import Prediction from '../lesson/Prediction.svelte';
  import lesson from '#texts/lesson';
  import BrokerLog from './BrokerLog.svelte';
  import DecidingFrames from './DecidingFrames.svelte';
  import { clockStepFrom } from '../../run/clock-step';
  import WhyPanel from './WhyPanel.svelte';
  import t from '#texts/why';

  interface Props extends PanelProps {
    /** Whether the panel also asks the lesson's questions, for a page whose caption does not. */
    readonly asksQuestions?: boolean;
  }
  const { run, moment, asksQuestions = false }: Props = $props();
  const { session, player, narrative, predictions, prompts, caption, detail } = getRunContext();
  /** The inspector then takes the place of the caption's text. */
  const stacked = new MediaQuery('width < 1024px');
  const { frame } = $derived(moment);
  const isPredicting = $derived(asksQuestions && prompts.current !== null);
  const stepFrom = $derived(clockStepFrom(frame, narrative.step));
  const broken = $derived(
    (detail.level === 'internals' ? narrative.violations : []).map((each) => ({
      ...each,
      account: narrative.accountOf(each.id, each.broken)?.account ?? '',
    })),
  );

  let stateReason = $state.raw<{ of: FrameData; answer: Answer } | null>(null);
  let lastAnswer: Answer | undefined;
  /** The last answer stays until the worker has sent the next, so that the panel does not flicker. */
  const frameAnswer = $derived.by(() => {
    // The first response waits for a download, which is too long to show another frame's answer.
    if (stateReason === null) lastAnswer = undefined;
    lastAnswer = caption.answer ?? (stateReason?.of === frame ? stateReason.answer : lastAnswer);
    return lastAnswer;
  });

  // A frame carries the reason for its event. The reason for a state must be asked for.
  $effect(() => {
    if (caption.answer !== null || session.selection.kind !== 'frame') return;
    const of = frame;
    const at = of.cluster === undefined ? of.index : (of.group?.last ?? of.index);
    untrack(() => {
      void session.attempt(async () => {
        const { answer } = await session.request({ type: 'explainState', frame: at });
        stateReason = { of, answer };
      });
    });
  });
</script>

{#if player.waitedMs !== null}
  <p data-testid="why-ahead">
    <i>{t().explainsNextEvent(clockText(frame.view.nowMs - frame.startMs, false))}</i>
  </p>
{/if}
{#if asksQuestions}<PlayedVerdict {run} />{/if}
{#if isPredicting}<Prediction {run} />{/if}
<WhyPanel
  {frame}
  step={narrative.step}
  language={run.language}
  selection={session.selection}
  answer={session.selection.kind === 'frame' ? frameAnswer : session.selectedAnswer}
  {broken}
  narrates={(asksQuestions || stacked.current) && !isPredicting}
  onseek={player.seek}
  onclear={() => void session.select({ kind: 'frame' })}
/>
{#if asksQuestions && predictions.question !== null && prompts.current === null}
  <button type="button" class="primary" onclick={() => prompts.turn(1)}>
    {lesson().predictButton}
  </button>
{/if}
{#if stepFrom !== null && session.selection.kind === 'frame' && !player.dragging}
  <DecidingFrames from={stepFrom} {frame} />
{/if}
{#if run.capabilities.controller && session.selection.kind === 'frame'}
  <BrokerLog {run} {moment} />
{/if}
