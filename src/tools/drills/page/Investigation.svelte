<script lang="ts">
  import { untrack } from 'svelte';
  import type { KnownDrill } from './known-drill';
  import drillTexts from '#texts/drill-texts';
  import { DRILL_LIMITS } from '../attempt';
  import type { MetricName } from '../metrics';
  import type { DrillScreen } from '../report';
  import { variantOf } from '../variant';
  import { getRunContext } from '#app/run/context';
  import { pageLanguage } from '#app/ui/language.svelte.ts';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import AlertBar from './AlertBar.svelte';
  import AnswerForm from './AnswerForm.svelte';
  import Charts from './Charts.svelte';
  import Console from './Console.svelte';
  import type { DrillRecord } from './drill-record';
  import t from '#texts/drills';
  import { WAIT } from './ready-commands';

  /** A drill before its answer: only what an operator would see. */
  interface Props {
    readonly drill: KnownDrill;
    readonly record: DrillRecord;
    readonly metrics: readonly MetricName[];
    readonly onanswer: () => void;
  }
  const { drill, record, metrics, onanswer }: Props = $props();
  const { session } = getRunContext();
  const variant = $derived(variantOf(drill.id, record.variant));
  let answer = $state<{ focus(): void }>();
  const inputs = $derived(record.saved.inputs);
  /** As a text, it stays the same when only a hint or a chart changes. */
  const attempt = $derived(JSON.stringify(record.attempt));
  let screen = $state.raw<DrillScreen | null>(null);

  $effect(() => {
    const [wanted, language] = [attempt, pageLanguage.current];
    void untrack(() =>
      session.attempt(async () => {
        await session.request({ type: 'language', language });
        const response = await session.request({ type: 'drillScreen', ...record.attempt });
        // A line's output is shown once the line is stored.
        await savedWork.settled();
        if (wanted !== JSON.stringify(record.attempt)) return;
        ({ screen } = response);
        record.update({ wrongRequests: screen.wrongRequests });
      }),
    );
  });

  function show(chosen: readonly MetricName[]): void {
    record.update({ metrics: chosen });
  }

  function enter(line: string): void {
    if (inputs.length < DRILL_LIMITS.inputs) record.update({ inputs: [...inputs, line] });
  }
</script>

<div class="stack">
  <button type="button" class="skip-link" onclick={() => answer?.focus()}>
    {t().skipToAnswer}
  </button>
  <AlertBar
    metric={drill.alert}
    note={drillTexts()[`${drill.id}.note`]}
    {screen}
    onwait={() => {
      enter(WAIT);
    }}
  />
  <div class="tools stack">
    {#if screen === null}
      <p role="status">{t().loading}</p>
    {:else}
      <Charts {screen} {metrics} onchange={show} />
      <Console {screen} topics={[variant.main.name, variant.side.name]} onenter={enter} />
    {/if}
  </div>
  <AnswerForm
    bind:this={answer}
    {record}
    {variant}
    findings={screen?.findings ?? null}
    {onanswer}
  />
</div>

<style>
  @media (width >= 1024px) {
    .tools {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) auto;
      height: var(--drill-tools-height, max(430px, 100dvh - 320px));
    }
  }
</style>
