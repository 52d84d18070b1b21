<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { onMount } from 'svelte';
  import { paragraph } from '#i18n/words';
  import { getRunContext } from '../../run/context';
  import t from '#texts/served-lesson';
  import { ServedLesson, type Shell } from './served-lesson.svelte';

  /** Follows the served lesson file, and shows what is wrong with it. Unlike a failure, that outlasts a change of run, and shows in a presentation. */
  const shell: Shell = $props();
  // These properties stay the same for as long as the component lives.
  // svelte-ignore state_referenced_locally
  const lesson = new ServedLesson(getRunContext(), shell);
  const { error, problems, newest } = $derived(lesson);

  $effect(lesson.noteSteps);
  $effect(lesson.showNewest);

  onMount(() => {
    const controller = new AbortController();
    void lesson.follow(controller.signal);
    return () => {
      controller.abort();
    };
  });
</script>

{#if error !== null || problems.length > 0}
  <div class={['banner inline', { bad: error !== null }]} role="alert" data-testid="lesson-file">
    <!-- It scrolls if there are many problems. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="sentences" role="group" aria-label={t().bannerName} tabindex="0">
      {#if error !== null}
        <p>{error}</p>
        <p>{paragraph([t().fixAndSave, ...(newest === null ? [] : [t().lastVersionStays])])}</p>
      {/if}
      {#each problems as problem, index (index)}<p>{problem}</p>{/each}
    </div>
    {#if error === null}
      <button type="button" aria-label={t().hideButton} onclick={() => (lesson.problems = [])}>
        <X />
      </button>
    {/if}
  </div>
{/if}

<style>
  .banner {
    padding: var(--space-1) var(--space-4);
    background: var(--accent-bg);
    border-bottom: 1px solid var(--socket);
  }
  .bad {
    background: var(--bad-bg);
    border-color: var(--bad);
  }
  .sentences {
    flex: 1 1 220px;
    max-height: 20dvh;
    overflow-wrap: anywhere;
    overflow-y: auto;
  }
  p {
    white-space: pre-line;
  }
</style>
