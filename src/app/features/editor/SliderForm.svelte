<script lang="ts">
  import { withTryIt } from '../../../lessons/edit';
  import { causeKey, type Slider, type TryIt } from '../../../lessons/try-it/try-it';
  import { valueText } from '../../../lessons/try-it/words';
  import { CheckedFields } from './checked-fields.svelte';
  import type { LessonEditor } from './editor.svelte';
  import { tryForm as t } from './messages/try-form';
  import { menuOf } from './try-offers';
  import { shownNumber, storedNumber, withUnit } from './try-units';

  /** The cause and the range of a Try it's slider. */
  const {
    editor,
    tryIt,
    offers,
  }: { editor: LessonEditor; tryIt: TryIt; offers: readonly Slider[] } = $props();
  const { slider } = $derived(tryIt);

  /** An empty input is null. */
  type Fields = { cause: string } & Record<'from' | 'to' | 'step', number | null>;

  let replaced = $state.raw<readonly Slider[]>([]);
  const menu = $derived(menuOf(offers, [...replaced, slider]));
  const fields = new CheckedFields(() => fieldsOf(slider), save);
  const chosen = $derived(menu.get(fields.current.cause)?.offer ?? slider);
  const hasTexts = $derived(tryIt.explanation !== undefined || tryIt.regions.length > 0);

  function fieldsOf(given: Slider): Fields {
    const shown = (value: number): number => shownNumber(value, given.unit);
    const { from, to, step } = given;
    return { cause: causeKey(given), from: shown(from), to: shown(to), step: shown(step) };
  }

  function choose(cause: string): void {
    const offer = menu.get(cause)?.offer ?? slider;
    replaced = [...replaced, slider];
    void fields.change(fieldsOf(offer));
  }

  async function save(typed: Fields, changed: string): Promise<string | null> {
    const offer = menu.get(typed.cause)?.offer ?? slider;
    const stored = (value: number | null): number => storedNumber(value ?? -1, offer.unit);
    const [from, to, step] = [stored(typed.from), stored(typed.to), stored(typed.step)];
    if (from < 0 || to < 0 || step < 1) return t().enterNumbers;
    const { start = from } = offer;
    const fits = start >= from && start <= to && (start - from) % step === 0;
    const range = { from, to, step, start: fits ? start : from };
    return await editor.propose(`try slider ${typed.cause} ${changed}`, (lesson) =>
      withTryIt(lesson, (old) => ({
        ...old,
        slider: { ...(causeKey(old.slider) === typed.cause ? old.slider : offer), ...range },
      })),
    );
  }
</script>

<label class="input">
  {t().cause}
  <select
    value={fields.current.cause}
    onchange={({ currentTarget }) => {
      choose(currentTarget.value);
    }}
  >
    {#each menu as [cause, { name }] (cause)}<option value={cause}>{name}</option>{/each}
  </select>
</label>
<div class="row">
  {#each ['from', 'to', 'step'] as const as field (field)}
    <label class="input">
      {withUnit(t()[field], chosen.unit)}
      <input
        type="number"
        min="0"
        step="any"
        aria-invalid={fields.problem !== null}
        bind:value={() => fields.current[field], (value) => void fields.change({ [field]: value })}
      />
    </label>
  {/each}
</div>
{#if fields.problem !== null}
  {@const { from, to, unit } = slider}
  <p class="problem" role="alert">
    {t().sliderKept(fields.problem, valueText(from, unit), valueText(to, unit))}
  </p>
{:else if hasTexts && replaced[0] !== undefined && causeKey(replaced[0]) !== causeKey(slider)}
  <p class="hint">{t().rereadHint}</p>
{/if}
