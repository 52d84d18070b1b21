<script lang="ts">
  import t from '#texts/video';
  import { onDestroy, untrack } from 'svelte';
  import type { VideoScript } from '../layout/script';
  import {
    choicesOf,
    saveChoices,
    savedChoices,
    withSupportedFormat,
    type ExportChoices,
  } from './export-choices';
  import Dialog from '#app/ui/Dialog.svelte';
  import ExportForm from './ExportForm.svelte';
  import ExportProgress from './ExportProgress.svelte';
  import ExportResult from './ExportResult.svelte';
  import { Exporter } from './exporter.svelte';
  import type { RequestedRange, ExportPlan } from './plan';
  import { supportOf } from './support';
  import type { VideoSubject } from '../subject';

  const { subject: given, onclose }: { subject: VideoSubject; onclose: () => void } = $props();
  /** The subject that wrote the script also paints it. */
  const subject = untrack(() => given);
  const { step, lastFrame } = subject;
  const closed = new AbortController();

  const exporter = new Exporter();
  /** What the form needs to know; asked once. */
  const asked = ask();

  async function ask(): Promise<{
    readonly script: VideoScript;
    readonly support: Awaited<ReturnType<typeof supportOf>>;
  }> {
    // Every size that the form offers has this shape.
    const size = { width: 1_280, height: 720 };
    const [script, support] = await Promise.all([subject.script(size, closed.signal), supportOf()]);
    choices = withSupportedFormat(choices, support);
    return { script, support };
  }

  const isDark = getComputedStyle(document.documentElement).colorScheme === 'dark';
  let choices = $state.raw(choicesOf(savedChoices(), isDark ? 'dark' : 'light'));

  // The properties only supply the range with which the dialog opens.
  // svelte-ignore state_referenced_locally
  let frames = $state.raw<RequestedRange>({
    part: choices.format === 'gif' && step !== null ? 'step' : 'all',
    from: String(step?.firstFrame ?? 0),
    to: String(step?.frame ?? lastFrame),
  });
  let tried = $state(false);

  onDestroy(() => {
    closed.abort();
    exporter.reset();
  });

  function choose(next: ExportChoices): void {
    choices = next;
    saveChoices(next);
  }

  function start(script: VideoScript, plan: ExportPlan, name: string): void {
    tried = true;
    void exporter.start({ subject, script, shots: plan.shots, choices, name });
  }

  /** While it works, the first press gives the export up, and the second one closes. */
  function leave(): void {
    if (exporter.phase.kind === 'working') exporter.reset();
    else onclose();
  }
</script>

<Dialog title={t().dialogTitle} onclose={leave}>
  {#await asked}
    <p role="status">{t().checkingSupport}</p>
  {:then { script, support }}
    {#if exporter.phase.kind === 'working'}
      <ExportProgress phase={exporter.phase} oncancel={exporter.reset} />
    {:else if exporter.phase.kind === 'made'}
      <ExportResult phase={exporter.phase} onagain={exporter.reset} {onclose} />
    {:else}
      {#if exporter.phase.kind === 'failed'}
        <p class="callout error" role="alert">
          {t().exportFailed(exporter.phase.reason)}
        </p>
      {/if}
      <ExportForm
        fileName={subject.fileName}
        {script}
        {support}
        {choices}
        asked={frames}
        again={tried}
        {step}
        onchange={choose}
        onask={(next: RequestedRange) => {
          frames = next;
        }}
        onexport={(plan: ExportPlan, name: string) => {
          start(script, plan, name);
        }}
      />
    {/if}
  {:catch error}
    <p class="callout error" role="alert">
      {t().runUnreadable(error instanceof Error ? error.message : String(error))}
    </p>
  {/await}
</Dialog>
