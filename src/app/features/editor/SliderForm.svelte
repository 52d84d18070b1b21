<script lang="ts">
  import { untrack } from 'svelte';
  import { withTryIt } from '#lessons/edit';
  import { causeKey, type Slider, type TryIt } from '#lessons/try-it/try-it';
  import { valueText } from '#lessons/try-it/words';
  import CauseSelect from './CauseSelect.svelte';
  import { CheckedFields } from './checked-fields.svelte';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/try-form';
  import { shownNumber, storedNumber, withUnit } from './try-units';

  /** The cause and the range of a Try it's slider. */
  const {
    editor,
    tryIt,
    offers,
  }: { editor: LessonEditor; tryIt: TryIt; offers: readonly Slider[] } = $props();
  const { slider } = $derived(tryIt);
  /** Its starting value has no input, and must outlast a range that is only passed while typing. */
  const original = untrack(() => slider);
  const isOriginal = $derived(causeKey(slider) === causeKey(original));

  const NAMES = ['from', 'to', 'step'] as const;
  /** An empty input is null. */
  type Range = Record<(typeof NAMES)[number], number | null>;

  const range = new CheckedFields<Range>({
    saved: () => ({
      from: shownNumber(slider.from, slider.unit),
      to: shownNumber(slider.to, slider.unit),
      step: shownNumber(slider.step, slider.unit),
    }),
    version: () => `${editor.restores} ${causeKey(slider)}`,
    save: saveRange,
  });

  function propose(field: string, changed: (old: Slider) => Slider): Promise<string | null> {
    return editor.propose(`try slider ${field}`, (lesson) =>
      withTryIt(lesson, (old) => ({ ...old, slider: changed(old.slider) })),
    );
  }

  /** An offer's range is a guess, so its first two values get a second chance. */
  async function choose(offer = slider): Promise<string | null> {
    const shortest = { ...offer, to: offer.from + offer.step };
    const reason = await propose('cause', () => offer);
    return reason && (await propose('cause', () => shortest));
  }

  async function saveRange(typed: Range, changed: string): Promise<string | null> {
    const stored = (value: number | null): number => storedNumber(value ?? -1, slider.unit);
    const [from, to, step] = [stored(typed.from), stored(typed.to), stored(typed.step)];
    if (from < 0 || to < 0 || step < 1) return t().enterNumbers;
    const { start = from } = isOriginal ? original : slider;
    const fits = start >= from && start <= to && (start - from) % step === 0;
    return await propose(changed, (old) => ({
      ...old,
      from,
      to,
      step,
      start: fits ? start : from,
    }));
  }
</script>

<CauseSelect label={t().cause} {offers} saved={slider} other={tryIt.switch} onchoose={choose} />
<div class="row">
  {#each NAMES as name (name)}
    <label class="field">
      {withUnit(t()[name], slider.unit)}
      <input
        type="number"
        min="0"
        step="any"
        aria-invalid={range.problem !== null}
        bind:value={
          () => range.current[name], (value: number | null) => void range.change({ [name]: value })
        }
      />
    </label>
  {/each}
</div>
{#if range.problem !== null}
  {const { from, to, unit } = $derived(slider)}
  <p class="callout error" role="alert">
    {t().rangeRejected(range.problem, valueText(from, unit), valueText(to, unit))}
  </p>
{/if}
