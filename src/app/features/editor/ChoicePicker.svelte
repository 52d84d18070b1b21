<script lang="ts">
  import { onMount } from 'svelte';
  import { labelOf } from '#lessons/grading';
  import { sameValue } from '#lessons/probe';
  import type { ProbeValue, Question } from '#lessons/scenario';
  import { getRunContext } from '../../run/context';
  import common from '#texts/common';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/editor';

  /** Lets the author choose one more answer that a question could have. */
  interface Props {
    readonly editor: LessonEditor;
    readonly commandNumber: number;
    readonly question: Question;
    /** Gets no answer if the author cancels. */
    readonly onclose: (answer?: ProbeValue) => void;
  }
  const { editor, commandNumber, question, onclose }: Props = $props();
  const { session } = getRunContext();
  const OFFERED_MAX = 30;
  let answers = $state.raw<readonly ProbeValue[] | null>(null);
  const offered = $derived(
    answers?.filter((one) => !question.choices.some(({ answer }) => sameValue(answer, one))),
  );
  let chosen = $state(0);

  onMount(() => {
    void session.attempt(async () => {
      const asked = {
        id: await editor.savedId(),
        commandNumber,
        about: question.about,
        most: OFFERED_MAX,
      };
      ({ answers } = await session.request({ type: 'lessonAnswers', ...asked }));
    });
  });

  function focus(select: HTMLElement): void {
    select.focus();
  }
</script>

<div class="inline">
  {#if offered?.length === 0}
    <p class="fine" role="alert">{t().noMoreChoices}</p>
  {:else if offered !== undefined}
    <label class="field">
      {t().newChoiceLabel}
      <select bind:value={chosen} {@attach focus}>
        {#each offered as answer, index (index)}
          <option value={index}>
            {labelOf(question.about, answer)}
          </option>
        {/each}
      </select>
    </label>
    <button
      type="button"
      onclick={() => {
        onclose(offered[chosen]);
      }}
    >
      {t().add}
    </button>
  {/if}
  <button
    type="button"
    onclick={() => {
      onclose();
    }}
  >
    {common().cancel}
  </button>
</div>
