<script lang="ts">
  import { untrack } from 'svelte';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import t from '#texts/homework';
  import { DRILL_LIMITS } from '../../attempt';
  import type { Homework } from '../../homework/homework-format';
  import type { Student } from './student';

  /** Asks for the name of the student who begins, or for the right spelling of the present name. */
  interface Props {
    readonly student: Student;
    readonly homework: Homework;
    readonly isCorrection: boolean;
    readonly onsaving: () => void;
    /** Called once the name is stored, or the form is cancelled. */
    readonly onclose: () => void;
  }
  const { student, homework, isCorrection, onsaving, onclose }: Props = $props();
  const id = $props.id();
  const canCancel = untrack(() => student.name !== '');
  let typed = $state(untrack(() => student.name));
  let problem = $state<ReturnType<Student['correctName']>>(null);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    onsaving();
    if (isCorrection) problem = student.correctName(homework, typed.trim());
    else student.changeName(typed.trim());
    await savedWork.settled();
    if (problem === null) onclose();
  }
</script>

<form class="flow" onsubmit={save}>
  <label class="field">
    {t().nameLabel}
    <input
      required
      pattern=".*\S.*"
      autocomplete="name"
      maxlength={DRILL_LIMITS.nameCharacters}
      aria-invalid={problem !== null}
      aria-describedby={id}
      bind:value={typed}
    />
  </label>
  <div {id} class="stack">
    <p class="muted">{isCorrection ? t().correctionText : t().nameText}</p>
    {#if problem !== null}<p class="callout error" role="alert">{t()[problem]}</p>{/if}
  </div>
  <p class="inline">
    <button type="submit" class="primary">{isCorrection ? t().saveName : t().begin}</button>
    {#if canCancel}<button type="button" onclick={onclose}>{t().cancel}</button>{/if}
  </p>
</form>
