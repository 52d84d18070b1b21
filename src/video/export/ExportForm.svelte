<script lang="ts">
  import t from '#texts/video';
  import type { StepInfo } from '#worker/protocol/index';
  import type { VideoFormat } from '../encoder/protocol';
  import type { VideoScript } from '../layout/script';
  import { OFFERS, PACES, withFormat, type ExportChoices } from './export-choices';
  import {
    bytesText,
    lengthText,
    planOf,
    rangeOf,
    widthOf,
    type RequestedRange,
    type ExportPlan,
  } from './plan';
  import type { Support } from './support';

  interface Props {
    /** Without an extension. */
    readonly fileName: string;
    readonly script: VideoScript;
    readonly support: Support;
    readonly choices: ExportChoices;
    readonly asked: RequestedRange;
    /** Whether one comes back to the form: its button takes the focus. */
    readonly again: boolean;
    /** The current step, or null. */
    readonly step: StepInfo | null;
    readonly onchange: (choices: ExportChoices) => void;
    readonly onask: (asked: RequestedRange) => void;
    /** `name` of the file, without an ending. */
    readonly onexport: (plan: ExportPlan, name: string) => void;
  }
  const {
    fileName,
    script,
    support,
    choices,
    asked,
    again,
    step,
    onchange,
    onask,
    onexport,
  }: Props = $props();

  const FORMATS: readonly (readonly [VideoFormat, string, string])[] = $derived([
    ['mp4', 'MP4', t().mp4Hint],
    ['webm', 'WebM', t().webmHint],
    ['gif', 'GIF', t().gifHint],
  ]);
  const last = $derived(script.frames.length - 1);
  const range = $derived(rangeOf(asked, step, last));
  const plan = $derived(planOf(script, range, choices));
  const refused = $derived(support[choices.format]);
  const problem = $derived(refused ?? plan.problem);
  const offer = $derived(OFFERS[choices.format]);
  const name = $derived(
    [fileName, ...(asked.part === 'all' ? [] : [`${range.from}-${range.to}`])].join('-'),
  );

  /** The button that was pressed last is gone. */
  function focusedIf(wanted: boolean): (node: HTMLButtonElement) => void {
    return (node) => {
      if (wanted) node.focus();
    };
  }

  function send(event: SubmitEvent): void {
    event.preventDefault();
    if (problem === null) onexport(plan, name);
  }
</script>

<form class="flow" onsubmit={send}>
  <fieldset>
    <legend>{t().format}</legend>
    <div>
      {#each FORMATS as [format, title, note] (format)}
        <label class="option" class:muted={support[format] !== null}>
          <input
            type="radio"
            name="format"
            value={format}
            checked={choices.format === format}
            disabled={support[format] !== null}
            onchange={() => {
              onchange(withFormat(choices, format));
            }}
          />
          <span><b>{title}</b> <small>{support[format] ?? note}</small></span>
        </label>
      {/each}
    </div>
  </fieldset>
  <fieldset hidden={script.isSweep}>
    <legend>{t().frames}</legend>
    <label class="option">
      <input
        type="radio"
        name="part"
        checked={asked.part === 'all'}
        onchange={() => {
          onask({ ...asked, part: 'all' });
        }}
      />
      <span>{t().wholeRun} <small>{t().frameRange(0, last)}</small></span>
    </label>
    <label class="option" class:muted={step === null}>
      <input
        type="radio"
        name="part"
        checked={asked.part === 'step'}
        disabled={step === null}
        onchange={() => {
          onask({ ...asked, part: 'step' });
        }}
      />
      {#if step === null}
        <span>{t().currentStep} <small>{t().noCurrentStep}</small></span>
      {:else}
        <span>
          {t().namedStep(step.name)}
          <small>{t().frameRange(step.firstFrame, step.frame)}</small>
        </span>
      {/if}
    </label>
    <div class="option">
      <label class="option">
        <input
          type="radio"
          name="part"
          checked={asked.part === 'frames'}
          onchange={() => {
            onask({ ...asked, part: 'frames' });
          }}
        />
        <span>{t().customRange}</span>
      </label>
      <input
        class="number"
        inputmode="numeric"
        aria-label={t().firstFrame}
        value={asked.from}
        oninput={(event) => {
          onask({ ...asked, part: 'frames', from: event.currentTarget.value });
        }}
      />
      {t().rangeSeparator}
      <input
        class="number"
        inputmode="numeric"
        aria-label={t().lastFrame}
        value={asked.to}
        oninput={(event) => {
          onask({ ...asked, part: 'frames', to: event.currentTarget.value });
        }}
      />
    </div>
  </fieldset>
  <div class="cards">
    <label class="field">
      <span>{t().size}</span>
      <select
        value={choices.height}
        onchange={(event) => {
          onchange({ ...choices, height: Number(event.currentTarget.value) });
        }}
      >
        {#each offer.heights.toSorted((one, other) => one - other) as height (height)}
          <option value={height}>{widthOf({ height })}×{height}</option>
        {/each}
      </select>
    </label>
    <label class="field">
      <span>{t().frameRate}</span>
      <select
        value={choices.fps}
        onchange={(event) => {
          onchange({ ...choices, fps: Number(event.currentTarget.value) });
        }}
      >
        {#each offer.rates as rate (rate)}<option value={rate}>{rate}</option>{/each}
      </select>
    </label>
    <label class="field">
      <span>{t().speed}</span>
      <select
        value={choices.pace}
        onchange={(event) => {
          onchange({ ...choices, pace: Number(event.currentTarget.value) });
        }}
      >
        {#each PACES as pace (pace)}<option value={pace}>{pace}×</option>{/each}
      </select>
    </label>
    <label class="field">
      <span>{t().theme}</span>
      <select
        value={choices.theme}
        onchange={(event) => {
          onchange({ ...choices, theme: event.currentTarget.value === 'dark' ? 'dark' : 'light' });
        }}
      >
        <option value="light">{t().light}</option>
        <option value="dark">{t().dark}</option>
      </select>
    </label>
  </div>
  <p class="fine">
    {script.isSweep ? t().sweepNote : t().contentNote}
    {#if choices.format !== 'gif'}{t().captionFilesNote}{/if}
  </p>
  <p class="sum" class:error={problem !== null} aria-live="polite" data-testid="export-plan">
    {#if problem === null}
      {t().estimate(lengthText(plan.ms), bytesText(plan.bytes))}
    {:else}
      {problem}
    {/if}
  </p>
  <button type="submit" class="primary" disabled={problem !== null} {@attach focusedIf(again)}>
    {t().export}
  </button>
</form>

<style>
  .number {
    width: 76px;
    font-family: var(--mono);
  }
  legend,
  .sum {
    font-weight: 600;
  }
  .cards {
    --card-width: 116px;
  }
</style>
