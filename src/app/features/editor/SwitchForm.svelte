<script lang="ts">
  import { untrack } from 'svelte';
  import { OPTION_VALUE } from '#input/try-position';
  import { without, withTryIt } from '#lessons/edit';
  import { TRY_OPTIONS_MAX } from '#lessons/lesson-limits';
  import { causeKey, optionsOf, type Switch, type TryIt } from '#lessons/try-it/try-it';
  import CauseSelect from './CauseSelect.svelte';
  import { CheckedFields } from './checked-fields.svelte';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/try-form';

  /** The cause and the values of a Try it's switch, if it has one. */
  const {
    editor,
    tryIt,
    offers,
  }: { editor: LessonEditor; tryIt: TryIt; offers: readonly Switch[] } = $props();
  const saved = $derived(tryIt.switch);
  const cause = $derived(saved === undefined ? '' : causeKey(saved));
  /** Its starting value and the names of its options have no inputs, and must outlast values that are only passed while typing. */
  const original = untrack(() => saved);

  const values = new CheckedFields({
    saved: () => ({ text: optionsOf(tryIt).join(', ') }),
    version: () => `${editor.restores} ${cause}`,
    save: saveValues,
  });

  function propose(field: string, next: Switch | undefined): Promise<string | null> {
    return editor.propose(`try switch ${field}`, (lesson) =>
      withTryIt(lesson, (old) =>
        next === undefined ? without(old, 'switch') : { ...old, switch: next },
      ),
    );
  }

  async function saveValues({ text }: { text: string }): Promise<string | null> {
    const base = original !== undefined && causeKey(original) === cause ? original : saved;
    if (base === undefined) return null;
    const typed = text.split(/[\s,，、]+/).filter((value) => value !== '');
    const fits = typed.length >= 2 && typed.length <= TRY_OPTIONS_MAX;
    if (!fits || !typed.every((value) => OPTION_VALUE.test(value)))
      return t().enterValues(TRY_OPTIONS_MAX);
    return await propose('values', {
      ...(typed.includes(base.start ?? '') ? base : without(base, 'start')),
      options: typed.map((value) => base.options.find((each) => each.value === value) ?? { value }),
    });
  }
</script>

<CauseSelect
  label={t().switch}
  none={t().noSwitch}
  {offers}
  {saved}
  other={tryIt.slider}
  onchoose={(offer) => propose('cause', offer)}
/>
{#if saved !== undefined}
  <label class="field">
    {cause.toLowerCase().endsWith('ms') ? t().valuesInMs : t().values}
    <input
      type="text"
      aria-invalid={values.problem !== null}
      bind:value={() => values.current.text, (text: string) => void values.change({ text })}
    />
  </label>
{/if}
{#if values.problem !== null}
  <p class="callout error" role="alert">{t().valuesRejected(values.problem)}</p>
{/if}
