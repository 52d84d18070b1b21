<script lang="ts">
  import { TITLE_LENGTH_MAX } from '#core/limits';
  import { without } from '#lessons/edit';
  import { LESSON_TEXT_MAX } from '#lessons/lesson-limits';
  import { MEASURE_UNITS, type MeasureName } from '#lessons/try-it/measure-names';
  import tryItWords from '#texts/try-it-words';
  import type { Region, Unit } from '#lessons/try-it/try-it';
  import MeasureSelect from './MeasureSelect.svelte';
  import t from '#texts/try-form';
  import { shownNumber, storedNumber, withUnit } from './try-units';

  /** A region of a Try it's chart, with its first condition. A file can have further ones. */
  interface Props {
    readonly region: Region;
    readonly number: number;
    readonly outcome: MeasureName;
    readonly measures: readonly MeasureName[];
    readonly onchange: (field: string, region: Region) => void;
    readonly onremove: () => void;
  }
  const { region, number, outcome, measures, onchange, onremove }: Props = $props();
  const condition = $derived(region.when?.[0] ?? { measure: outcome });
  const unit = $derived(MEASURE_UNITS[condition.measure]);
  const title = $derived(tryItWords().defaultRegion(number));

  function type(field: 'name' | 'headline', text: string): void {
    onchange(field, { ...region, [field]: text });
  }

  function setCondition(field: string, first: typeof condition): void {
    onchange(field, { ...region, when: [first, ...(region.when?.slice(1) ?? [])] });
  }

  /** The limits keep the numbers that their inputs show. */
  function chooseMeasure(measure: MeasureName): void {
    const converted = (field: 'min' | 'max') =>
      limit(field, limitOf(field), MEASURE_UNITS[measure]);
    setCondition(measure, { measure, ...converted('min'), ...converted('max') });
  }

  function limit(field: 'min' | 'max', shown: number | null, inUnit: Unit) {
    return shown === null ? {} : { [field]: storedNumber(Math.max(0, shown), inUnit) };
  }

  function limitOf(field: 'min' | 'max'): number | null {
    const stored = condition[field];
    return stored === undefined ? null : shownNumber(stored, unit);
  }

  function typeLimit(field: 'min' | 'max', value: number | null): void {
    setCondition(field, { ...without(condition, field), ...limit(field, value, unit) });
  }
</script>

<fieldset class="card stack">
  <legend>{title}</legend>
  <label class="field">
    {t().regionName}
    <input
      type="text"
      maxlength={TITLE_LENGTH_MAX}
      placeholder={title}
      bind:value={() => region.name, type.bind(null, 'name')}
    />
  </label>
  <MeasureSelect
    offered={measures}
    label={t().condition}
    bind:value={() => condition.measure, chooseMeasure}
  />
  <div class="row">
    {#each
      [
        ['min', t().atLeast],
        ['max', t().atMost],
      ] as const as [field, name] (field)
    }
      <label class="field">
        {withUnit(name, unit)}
        <input
          type="number"
          min="0"
          step="any"
          bind:value={() => limitOf(field), typeLimit.bind(null, field)}
        />
      </label>
    {/each}
  </div>
  {#if (condition.min ?? 0) > (condition.max ?? Infinity)}
    <p class="callout error" role="alert">{t().limitsCross}</p>
  {/if}
  <label class="field">
    {t().headline}
    <textarea
      rows="2"
      maxlength={LESSON_TEXT_MAX}
      bind:value={() => region.headline, type.bind(null, 'headline')}
    ></textarea>
  </label>
  <button type="button" onclick={onremove}>{t().removeRegion}</button>
</fieldset>
