<script lang="ts">
  import { untrack } from 'svelte';
  import { getRunContext } from '../../run/context';
  import { LessonEditor } from './editor.svelte';
  import EditorColumn from './EditorColumn.svelte';

  /** Loads a lesson into the editor. */
  const { lessonId, isShown }: { lessonId: string; isShown: boolean } = $props();
  const context = getRunContext();
  const opening = untrack(() => LessonEditor.open(context, lessonId));
</script>

{#await opening then editor}
  {#if editor !== null}<EditorColumn {editor} {isShown} />{/if}
{/await}
