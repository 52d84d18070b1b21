<script lang="ts">
  import { untrack } from 'svelte';
  import { drillById } from '../../content/drills';
  import drillTexts from '#texts/drill-texts';
  import { DRILL_LIMITS } from '../../attempt';
  import type { Homework } from '../../homework/homework-format';
  import AllWork from '#app/features/all-work/AllWork.svelte';
  import { contentTitle } from '#app/ui/routes/content-pages';
  import Drill from '../Drill.svelte';
  import DrillFrame from '../DrillFrame.svelte';
  import drills from '#texts/drills';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import { assign } from './assignments';
  import t from '#texts/homework';
  import { Student } from './student';
  import TaskList from './TaskList.svelte';
  import TextPage from './TextPage.svelte';

  /** One homework. Another needs a new instance. */
  interface Props {
    readonly code: string;
    readonly homework: Homework;
    /** The open task, from 1. */
    readonly number: number | null;
    readonly onchallenge: (id: string) => void;
  }
  const { code, homework, number, onchallenge }: Props = $props();
  const student = untrack(() => new Student(code));
  let isRenaming = $state(false);
  const name = $derived(isRenaming ? '' : student.readName());
  let typed = $state(student.readName());
  const hash = $derived(`#/homework/${code}`);
  const task = $derived(homework.tasks[(number ?? 0) - 1]);
  const drill = $derived(task?.kind === 'drill' ? drillById(task.id) : undefined);

  function begin(event: SubmitEvent): void {
    event.preventDefault();
    student.saveName(typed.trim());
    isRenaming = false;
  }

  function assignChallenges(): void {
    if (name === '') return;
    untrack(() => {
      for (const { kind, id } of homework.tasks) if (kind === 'challenge') assign(id, code);
    });
  }
</script>

<svelte:window {@attach assignChallenges} />

{#if savedWork.isFailing}<p class="callout" role="alert">{t().unsaved}</p>{/if}

{#if drill !== undefined && name !== ''}
  {#key drill}
    <DrillFrame
      title={drillTexts()[`${drill.id}.title`]}
      detail={drills().version(drill.version)}
      back={{ href: hash, label: t().back }}
    >
      <Drill {drill} record={student.drill(homework, drill.id, name)}>
        <a href={hash}>{t().back}</a>
      </Drill>
    </DrillFrame>
  {/key}
{:else}
  {#key name}
    <TextPage title={homework.title || contentTitle('homework')}>
      {#if name === ''}
        <form class="flow" onsubmit={begin}>
          <label class="field">
            {t().nameLabel}
            <input
              required
              pattern=".*\S.*"
              autocomplete="name"
              maxlength={DRILL_LIMITS.nameCharacters}
              bind:value={typed}
            />
          </label>
          <p class="muted">{t().nameText}</p>
          <button type="submit" class="primary">{t().begin}</button>
        </form>
      {:else}
        <p>
          {t().workingAs(name)}
          <button type="button" onclick={() => (isRenaming = true)}>{t().changeName}</button>
        </p>
        {@const submission = student.submission(homework, name)}
        {#key JSON.stringify(submission)}<TaskList {submission} {hash} {onchallenge} />{/key}
      {/if}
      <AllWork />
    </TextPage>
  {/key}
{/if}
