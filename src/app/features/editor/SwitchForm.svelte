<script lang="ts">
  import { OPTION_VALUE } from '../../../input/try-position';
  import { without, withTryIt } from '../../../lessons/edit';
  import { TRY_OPTIONS_MAX } from '../../../lessons/lesson-limits';
  import { causeKey, type Switch } from '../../../lessons/try-it/try-it';
  import { CheckedFields } from './checked-fields.svelte';
  import type { LessonEditor } from './editor.svelte';
  import { tryForm as t } from './messages/try-form';
  import { menuOf } from './try-offers';

  /** The cause and the values of a Try it's switch, if it has one. */
  interface Props {
    readonly editor: LessonEditor;
    readonly saved: Switch | undefined;
    readonly offers: readonly Switch[];
  }
  const { editor, saved, offers }: Props = $props();

  let replaced = $state.raw<readonly Switch[]>([]);
  const own = $derived(saved === undefined ? replaced : [...replaced, saved]);
  const menu = $derived(menuOf(offers, own));
  const fields = new CheckedFields(() => fieldsOf(saved), save);

  function fieldsOf(given: Switch | undefined): { cause: string; values: string } {
    if (given === undefined) return { cause: '', values: '' };
    return { cause: causeKey(given), values: given.options.map(({ value }) => value).join(', ') };
  }

  function choose(cause: string): void {
    replaced = own;
    void fields.change(fieldsOf(menu.get(cause)?.offer));
  }

  async function save(
    { cause, values }: ReturnType<typeof fieldsOf>,
    changed: string,
  ): Promise<string | null> {
    const offer = menu.get(cause)?.offer;
    const typed = values.split(/[\s,，、]+/).filter((value) => value !== '');
    const isWellFormed =
      typed.length >= 2 &&
      typed.length <= TRY_OPTIONS_MAX &&
      typed.every((value) => OPTION_VALUE.test(value));
    if (offer !== undefined && !isWellFormed) return t().enterValues(TRY_OPTIONS_MAX);
    return await editor.propose(`try switch ${cause} ${changed}`, (lesson) =>
      withTryIt(lesson, (old) =>
        offer === undefined ? without(old, 'switch') : { ...old, switch: withValues(offer, typed) },
      ),
    );
  }

  /** Other values have no names, and the first of them is shown at first. */
  function withValues(offer: Switch, values: readonly string[]): Switch {
    if (values.join(', ') === fieldsOf(offer).values) return offer;
    return { ...without(offer, 'start'), options: values.map((value) => ({ value })) };
  }
</script>

<label class="input">
  {t().switch}
  <select
    value={fields.current.cause}
    onchange={({ currentTarget }) => {
      choose(currentTarget.value);
    }}
  >
    <option value="">{t().noSwitch}</option>
    {#each menu as [cause, { name }] (cause)}<option value={cause}>{name}</option>{/each}
  </select>
</label>
{#if fields.current.cause !== ''}
  <label class="input">
    {t().values}
    <input
      type="text"
      aria-invalid={fields.problem !== null}
      bind:value={() => fields.current.values, (values) => void fields.change({ values })}
    />
  </label>
{/if}
{#if fields.problem !== null}
  <p class="problem" role="alert">{t().switchKept(fields.problem)}</p>
{/if}
