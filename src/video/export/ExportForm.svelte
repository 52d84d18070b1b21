<script lang="ts">
  import { video as t } from '../messages/video';
  import type { StepInfo } from '../../worker/protocol';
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
    readonly beat: StepInfo | null;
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
    beat,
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
  const range = $derived(rangeOf(asked, beat, last));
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

<form onsubmit={send}>
  <fieldset>
    <legend>{t().format}</legend>
    <div class="formats">
      {#each FORMATS as [format, title, note] (format)}
        <label class="choice" class:off={support[format] !== null}>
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
    <label class="choice">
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
    <label class="choice" class:off={beat === null}>
      <input
        type="radio"
        name="part"
        checked={asked.part === 'beat'}
        disabled={beat === null}
        onchange={() => {
          onask({ ...asked, part: 'beat' });
        }}
      />
      {#if beat === null}
        <span>{t().currentStep} <small>{t().noCurrentStep}</small></span>
      {:else}
        <span>
          {t().namedStep(beat.name)}
          <small>{t().frameRange(beat.firstFrame, beat.frame)}</small>
        </span>
      {/if}
    </label>
    <div class="choice">
      <label class="choice">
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
  <div class="selects">
    <label>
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
    <label>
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
    <label>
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
    <label>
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
  <p class="note">
    {script.isSweep ? t().sweepNote : t().contentNote}
    {#if choices.format !== 'gif'}{t().captionFilesNote}{/if}
  </p>
  <p class="sum" class:bad={problem !== null} aria-live="polite" data-testid="export-plan">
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
  form {
    font-size: var(--text-xs);
  }
  fieldset {
    margin: 0 0 10px;
    padding: 0;
    border: 0;
  }
  legend,
  .selects span {
    padding: 0;
    color: var(--ink2);
    font-size: var(--text-xs);
    font-weight: 600;
  }
  .choice {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 28px;
  }
  .choice input[type='radio'] {
    flex: none;
    margin: 0;
    accent-color: var(--accent);
  }
  .off {
    color: var(--ink2);
    cursor: not-allowed;
  }
  small {
    margin-left: var(--space-1);
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .number {
    width: 76px;
    font-family: var(--mono);
  }
  .selects {
    display: grid;
    grid-template-columns: repeat(4, 1fr);
    gap: var(--space-2);
    margin-bottom: 10px;
  }
  .selects label {
    display: flex;
    flex-direction: column;
    gap: 2px;
  }
  p {
    margin: 0 0 10px;
  }
  .note {
    color: var(--ink2);
  }
  .sum {
    font-weight: 600;
  }
  .bad {
    color: var(--bad);
  }
  @media (width < 1024px) {
    .choice {
      min-height: 44px;
    }
    .choice input[type='radio'] {
      min-height: 0;
      width: 20px;
      height: 20px;
    }
    .selects {
      grid-template-columns: 1fr 1fr;
    }
  }
</style>
