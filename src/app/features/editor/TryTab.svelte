<script lang="ts">
  import { onDestroy } from 'svelte';
  import { without } from '#lessons/edit';
  import { getRunContext } from '../../run/context';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/try-form';
  import { newTryIt, offersOf } from './try-offers';
  import TryForm from './TryForm.svelte';

  /** Adds, edits and removes the lesson's Try it. */
  const { editor }: { editor: LessonEditor } = $props();
  const { session } = getRunContext();
  const producer = session.moment?.frame.view.clients?.producers[0]?.settings;
  const { tryIt } = $derived(editor.lesson);
  const offers = $derived(offersOf(editor.lesson, producer));
  let problem = $state<string | null>(null);
  let isOpen = true;
  onDestroy(() => (isOpen = false));

  /** It begins with the first cause that the run accepts. */
  async function add(): Promise<void> {
    const reasons: string[] = [];
    for (const slider of offers.sliders) {
      const reason = await editor.propose('add a Try it', (lesson) => ({
        tryIt: newTryIt(lesson, slider),
        ...lesson,
      }));
      if (reason === null) {
        problem = null;
        if (isOpen) await editor.showTryIt();
        return;
      }
      reasons.push(reason);
    }
    problem = reasons[0] === undefined ? t().nothingToVary : t().cannotAdd(reasons[0]);
  }

  function remove(): void {
    void editor.edit((lesson) => ({ lesson: without(lesson, 'tryIt') }));
  }
</script>

{#if tryIt === undefined}
  <p class="fine">{t().newHint}</p>
  {#if problem !== null}<p class="callout error" role="alert">{problem}</p>{/if}
  <div class="inline"><button type="button" class="primary" onclick={add}>{t().add}</button></div>
{:else}
  <TryForm {editor} {tryIt} {offers} />
  <p class="fine">{t().existingHint}</p>
  <footer>
    {#if session.run?.kind !== 'tryIt'}
      <button type="button" class="primary" onclick={editor.showTryIt}>{t().show}</button>
    {/if}
    <button type="button" onclick={remove}>{t().remove}</button>
  </footer>
{/if}
