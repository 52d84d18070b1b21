<script lang="ts">
  import { untrack } from 'svelte';
  import { codeOf, type Submission } from '../../homework/homework-format';
  import { getRunContext } from '#app/run/context';
  import type { GradedWork } from '../../worker/protocol';
  import { graded } from './graded.svelte';
  import LinkField from './LinkField.svelte';
  import t from '#texts/homework';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';

  /** A student's tasks, judged as the teacher's page will judge them, and the link to hand in. */
  interface Props {
    readonly submission: Submission;
    readonly hash: string;
    readonly onchallenge: (id: string) => void;
  }
  const { submission: given, hash, onchallenge }: Props = $props();
  const code = untrack(() => codeOf(given)).finally(() => savedWork.settled());
  const submission = graded(getRunContext().session, () => code);

  function statusOf({ work, solved, shortfalls }: GradedWork): string {
    if (solved === 'damaged') return t().unknownTask;
    if (work.attempts === 0) return work.hints === 0 ? t().notBegun : t().begun;
    if (work.kind !== 'drill') return t()[solved];
    if (work.diagnosis === null) return t().begun;
    return solved === 'no' && !shortfalls.includes('diagnosis') ? t().diagnosedOnly : t()[solved];
  }
</script>

<ol class="stack">
  {#each submission.value?.tasks ?? [] as task, at (at)}
    {const { kind, id } = $derived(task.work)}
    <li class="card">
      <h2>
        {#if kind === 'drill'}
          <a href="{hash}/{at + 1}">{task.title}</a>
        {:else}
          <button
            class="text-button"
            type="button"
            onclick={() => {
              onchallenge(id);
            }}
          >
            {task.title}
          </button>
        {/if}
      </h2>
      <p>{t()[kind]} · {statusOf(task)}</p>
    </li>
  {:else}
    <li class="card">{t().checking}</li>
  {/each}
</ol>
{#await code then written}
  <LinkField label={t().handIn} hash="#/submission/{written}" />
{/await}
<p class="muted">{t().handInText}</p>

<style>
  button {
    padding: 0;
    font: inherit;
    text-decoration: underline;
  }
</style>
