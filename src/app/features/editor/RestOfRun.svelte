<script lang="ts">
  import { endAtLastStep, playsPastLastStep, withRestOfRun } from '#lessons/ending';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/ending-form';

  /** Sets aside the commands after the last step, or brings them back. */
  const { editor }: { editor: LessonEditor } = $props();
  const playsOn = $derived(playsPastLastStep(editor.lesson));

  function toggle(): void {
    void editor.edit((lesson) => ({
      lesson: playsOn ? endAtLastStep(lesson) : withRestOfRun(lesson),
    }));
  }
</script>

{#if playsOn || (editor.lesson.afterEnd ?? []).length > 0}
  <p class="fine">{playsOn ? t().playsOn : t().restIsKept}</p>
  <div class="inline">
    <button type="button" onclick={toggle}>{playsOn ? t().endAtLastStep : t().restoreRest}</button>
  </div>
{/if}
