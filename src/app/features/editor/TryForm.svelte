<script lang="ts">
  import { TITLE_LENGTH_MAX } from '../../../core/limits';
  import { LESSON_TEXT_MAX, TRY_REGIONS_MAX } from '../../../lessons/lesson-limits';
  import { MEASURE_UNITS } from '../../../lessons/try-it/measure-names';
  import type { Unit } from '../../../lessons/try-it/try-it';
  import { getRunContext } from '../../run/context';
  import type { LessonEditor } from './editor.svelte';
  import MeasureSelect from './MeasureSelect.svelte';
  import { tryForm as t } from './messages/try-form';
  import { sliderFields, switchValues, type Draft } from './try-draft';
  import { tryFormOf } from './try-form-state.svelte';

  /** The lesson's Try it. It is saved whenever a field is left. */
  const { editor }: { editor: LessonEditor } = $props();
  const { session } = getRunContext();
  const producer = session.moment?.frame.view.clients?.producers[0]?.settings;

  const { lesson } = $derived(editor);
  const typed = $derived(tryFormOf(editor, producer));
  const { fields: draft, offers, problem } = $derived(typed);
  const slider = $derived(offers.sliders[draft?.slider ?? 0]);

  const named = (name: string, unit: Unit): string => (unit === 'ms' ? t().inSeconds(name) : name);

  function chooseSlider(form: Draft, index: number): void {
    const offer = offers.sliders[index];
    if (offer !== undefined) Object.assign(form, sliderFields(offer), { slider: index });
  }

  function addRegion({ regions, outcome: measure }: Draft): void {
    regions.push({
      name: t().region(regions.length + 1),
      headline: '',
      measure,
      min: null,
      max: null,
    });
    void typed.save();
  }

  function changed({ currentTarget }: { currentTarget: HTMLFormElement }): void {
    if (currentTarget.checkValidity()) void typed.save();
    else typed.reject(t().invalidField);
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (await typed.save()) await editor.showTryIt();
  }
</script>

{#if draft !== null && slider !== undefined}
  {@const form = draft}
  <form data-draft onchange={changed} onsubmit={submit}>
    <p class="hint">{lesson.tryIt === undefined ? t().newHint : t().existingHint}</p>
    <label class="input">
      {t().question}
      <input type="text" required maxlength={TITLE_LENGTH_MAX} bind:value={form.question} />
    </label>
    <label class="input">
      {t().cause}
      <select
        bind:value={
          () => form.slider,
          (index: number) => {
            chooseSlider(form, index);
          }
        }
      >
        {#each offers.sliders as { label }, index (index)}<option value={index}>
            {label}
          </option>{/each}
      </select>
    </label>
    {#if form.slider !== 0 && (form.regions.length > 0 || form.explanation !== '')}
      <p class="hint">{t().rereadHint}</p>
    {/if}
    <div class="row">
      {#each [['from', t().from], ['to', t().to], ['step', t().step]] as const as [field, name] (field)}
        <label class="input">
          {named(name, slider.unit)}
          <input
            type="number"
            required
            min={field !== 'step' ? 0 : slider.unit === 'ms' ? 0.001 : 1}
            step={slider.unit === 'ms' ? 'any' : 1}
            bind:value={form[field]}
          />
        </label>
      {/each}
    </div>
    <MeasureSelect label={t().outcome} bind:value={form.outcome} />
    <label class="input">
      {t().label}
      <input type="text" required maxlength={TITLE_LENGTH_MAX} bind:value={form.label} />
    </label>
    <label class="input">
      {t().switch}
      <select
        bind:value={
          () => form.switch,
          (index: number) =>
            Object.assign(form, { switch: index, values: switchValues(offers.switches[index]) })
        }
      >
        <option value={-1}>{t().noSwitch}</option>
        {#each offers.switches as { label }, index (index)}<option value={index}>
            {label}
          </option>{/each}
      </select>
    </label>
    {#if form.switch >= 0}
      <label class="input">
        {t().values}<input type="text" required bind:value={form.values} />
      </label>
    {/if}
    <label class="input">
      {t().explanation}
      <textarea rows="2" maxlength={LESSON_TEXT_MAX} bind:value={form.explanation}></textarea>
    </label>
    <p class="hint">{t().regionsHint}</p>
    {#each form.regions as region, index (index)}
      <fieldset>
        <legend>{t().region(index + 1)}</legend>
        <label class="input">
          {t().regionName}
          <input type="text" required maxlength={TITLE_LENGTH_MAX} bind:value={region.name} />
        </label>
        <MeasureSelect label={t().condition} bind:value={region.measure} />
        <div class="row">
          {#each [['min', t().atLeast], ['max', t().atMost]] as const as [field, name] (field)}
            <label class="input">
              {named(name, MEASURE_UNITS[region.measure])}
              <input type="number" min="0" step="any" bind:value={region[field]} />
            </label>
          {/each}
        </div>
        <label class="input">
          {t().headline}
          <textarea rows="2" maxlength={LESSON_TEXT_MAX} bind:value={region.headline}></textarea>
        </label>
        <button
          type="button"
          onclick={() => {
            form.regions.splice(index, 1);
            void typed.save();
          }}
        >
          {t().removeRegion}
        </button>
      </fieldset>
    {/each}
    {#if form.regions.length < TRY_REGIONS_MAX}
      <button
        type="button"
        onclick={() => {
          addRegion(form);
        }}
      >
        {t().addRegion}
      </button>
    {/if}
    <footer>
      {#if problem !== ''}<p class="problem" role="alert">{t().notSaved(problem)}</p>{/if}
      <button type="submit" class="primary">{t().apply}</button>
      {#if lesson.tryIt !== undefined}
        <button type="button" onclick={editor.removeTryIt}>
          {t().remove}
        </button>
      {/if}
    </footer>
  </form>
{/if}

<style>
  form,
  fieldset {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 10px;
    min-width: 0;
  }
  fieldset {
    margin: 0;
    border: 1px solid var(--line2);
    border-radius: 10px;
  }
  .row {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 8px;
  }
  footer {
    flex-wrap: wrap;
  }
  footer p {
    width: 100%;
  }
</style>
