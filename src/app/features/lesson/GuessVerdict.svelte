<script lang="ts">
  import { foreign } from '#i18n/format';
  import type { ProbeValue } from '#lessons/scenario';
  import type { QuestionInfo, RunInfo } from '#worker/protocol/index';
  import { verdictText } from './verdict-text';

  interface Props {
    readonly run: RunInfo;
    readonly question: QuestionInfo;
    readonly answer: ProbeValue;
    /** The step's own text follows, so none of it is repeated. */
    readonly isBeforeStep?: boolean;
  }
  const { run, question, answer, isBeforeStep = false }: Props = $props();
  const caption = $derived(
    run.steps.find(({ commandNumber }) => commandNumber === question.commandNumber)?.text ?? '',
  );
  const { isRight, headline, correction, reason } = $derived(
    verdictText(question, answer, isBeforeStep ? '' : caption),
  );
</script>

<p class="headline" class:right={isRight}>{headline} <span>{correction}</span></p>
<p lang={foreign(run.language)}>{reason}</p>

<style>
  p {
    margin: 2px 0 0;
    font-size: var(--text-l);
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  .headline {
    margin: 0;
    color: var(--bad);
    font-size: var(--text-xl);
    font-weight: 600;
  }
  span {
    color: var(--ink);
  }
  .right {
    color: var(--ok);
  }
  @media (width < 1024px) {
    .headline {
      font-size: var(--text-l);
    }
  }
</style>
