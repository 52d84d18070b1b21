<script lang="ts">
  import { untrack } from 'svelte';
  import { TITLE_LENGTH_MAX } from '#core/limits';
  import { without, withTryIt } from '#lessons/edit';
  import { LESSON_TEXT_MAX, TRY_REGIONS_MAX } from '#lessons/lesson-limits';
  import { MEASURE_NAMES, type MeasureName } from '#lessons/try-it/measure-names';
  import tryItWords from '#texts/try-it-words';
  import { causeKey, optionsOf, valuesOf, type Region, type TryIt } from '#lessons/try-it/try-it';
  import { getRunContext } from '../../run/context';
  import type { LessonEditor } from './editor.svelte';
  import MeasureSelect from './MeasureSelect.svelte';
  import t from '#texts/try-form';
  import RegionForm from './RegionForm.svelte';
  import SliderForm from './SliderForm.svelte';
  import SwitchForm from './SwitchForm.svelte';
  import type { Offers } from './try-offers';

  /** The lesson's Try it, which is saved as it is typed. */
  const { editor, tryIt, offers }: { editor: LessonEditor; tryIt: TryIt; offers: Offers } =
    $props();
  const { regions } = $derived(tryIt);
  /** A file can name its outcome, and that name returns with the outcome. */
  const { outcome: named, outcomeLabel } = untrack(() => tryIt);
  const chart = $derived(`${causeKey(tryIt.slider)} ${tryIt.outcome}`);
  const hasTexts = $derived(tryIt.explanation !== undefined || regions.length > 0);
  /** The chart that the texts were last written for. */
  let described = $state(untrack(() => chart));

  const { session } = getRunContext();
  /** Those that differ between two positions, or all until every position has been run. */
  let measures = $state.raw<readonly MeasureName[]>(MEASURE_NAMES);
  /** Changes with the runs of the Try it, but not with its texts. */
  const runs = $derived(
    JSON.stringify([
      tryIt.config ?? editor.lesson.config,
      tryIt.commands,
      tryIt.slider.varies,
      valuesOf(tryIt.slider),
      tryIt.switch?.varies,
      optionsOf(tryIt),
    ]),
  );

  $effect(() => {
    // Other runs have other measures.
    runs;
    const search = new AbortController();
    measures = MEASURE_NAMES;
    // The chart runs the same positions, and reports one that fails.
    measure(search.signal).catch(() => undefined);
    return () => {
      search.abort();
    };
  });

  async function measure(signal: AbortSignal): Promise<void> {
    const scenarioId = await editor.savedId();
    const rows: (readonly number[])[] = [];
    for (;;) {
      const { values } = await session.request({
        type: 'tryMeasures',
        scenarioId,
        position: rows.length,
      });
      if (signal.aborted) return;
      if (values === null) break;
      rows.push(values);
    }
    measures = MEASURE_NAMES.filter((_, at) => rows.some((row) => row[at] !== rows[0]?.[at]));
  }

  function type(field: string, changed: (old: TryIt) => TryIt): void {
    editor.type(`try ${field}`, withTryIt(editor.lesson, changed));
  }

  function typeQuestion(question: string): void {
    type('question', (old) => ({ ...old, question }));
  }

  function typeLabel(label: string): void {
    type('label', (old) => ({ ...old, slider: { ...old.slider, label } }));
  }

  function typeExplanation(explanation: string): void {
    type('explanation', (old) =>
      explanation === '' ? without(old, 'explanation') : { ...old, explanation },
    );
    if (regions.length === 0) described = chart;
  }

  function chooseOutcome(outcome: MeasureName): void {
    type(`outcome ${outcome}`, (old) => ({
      ...without(old, 'outcomeLabel'),
      outcome,
      ...(outcome === named && outcomeLabel !== undefined && { outcomeLabel }),
    }));
  }

  function changeRegions(field: string, changed: readonly Region[]): void {
    type(`region ${field}`, (old) => ({ ...old, regions: changed }));
    described = chart;
  }

  function addRegion(): void {
    changeRegions(`added ${regions.length}`, [...regions, { name: '', headline: '' }]);
  }
</script>

<label class="field">
  {t().question}
  <input
    type="text"
    maxlength={TITLE_LENGTH_MAX}
    placeholder={tryItWords().defaultQuestion}
    bind:value={() => tryIt.question, typeQuestion}
  />
</label>
<SliderForm {editor} {tryIt} offers={offers.sliders} />
<label class="field">
  {t().label}
  <input
    type="text"
    maxlength={TITLE_LENGTH_MAX}
    placeholder={tryItWords().defaultLabel}
    bind:value={() => tryIt.slider.label, typeLabel}
  />
</label>
<MeasureSelect
  offered={measures}
  label={t().outcome}
  bind:value={() => tryIt.outcome, chooseOutcome}
/>
{#if !measures.includes(tryIt.outcome)}<p class="fine" role="status">{t().flatHint}</p>{/if}
{#if hasTexts && chart !== described}
  <p class="callout error" role="status">
    {t().rereadHint}
  </p>
{/if}
<SwitchForm {editor} {tryIt} offers={offers.switches} />
<label class="field">
  {t().explanation}
  <textarea
    rows="2"
    maxlength={LESSON_TEXT_MAX}
    bind:value={() => tryIt.explanation ?? '', typeExplanation}
  ></textarea>
</label>
<p class="fine">{t().regionsHint}</p>
{#each regions as region, index (index)}
  <RegionForm
    {region}
    {measures}
    number={index + 1}
    outcome={tryIt.outcome}
    onchange={(field, changed) => {
      changeRegions(`${index} ${field}`, regions.with(index, changed));
    }}
    onremove={() => {
      changeRegions(`removed ${regions.length}`, regions.toSpliced(index, 1));
    }}
  />
{/each}
{#if regions.length < TRY_REGIONS_MAX}
  <div class="inline"><button type="button" onclick={addRegion}>{t().addRegion}</button></div>
{/if}
