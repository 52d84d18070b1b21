<script lang="ts">
  import t from '#texts/notes';
  import common from '#texts/common';
  import { foreign } from '#i18n/format';
  import { revealLine } from '../../ui/reveal-line';
  import Terms from '../../ui/glossary/Terms.svelte';
  import Sources from './Sources.svelte';
  import { getRunContext } from '../../run/context';
  import type { PanelProps } from '../../run/panel-props';
  import { reachedStep } from '#engine/reached-step';

  const { run }: Pick<PanelProps, 'run'> = $props();
  const { player, narrative, predictions } = getRunContext();
  const { blankAfter } = $derived(predictions);
  const narrated = $derived(
    run.steps.filter(
      ({ text, frame }) => text !== null && (blankAfter === null || frame <= blankAfter),
    ),
  );
  const here = $derived(run.steps[reachedStep(run.steps, narrative.index) ?? -1] ?? null);
</script>

<div class="flow" data-testid="notes">
  {#if narrated.length === 0}
    <p>
      {t().noNotes}
    </p>
  {:else}
    <ol class="stack" lang={foreign(run.language)}>
      {#each narrated as step (step.frame)}
        <li
          aria-current={step === here ? 'step' : undefined}
          {@attach step === here ? revealLine : null}
        >
          <button
            type="button"
            class="text-button"
            onclick={() => {
              player.seek(step.frame);
            }}
          >
            {step.name}
          </button>
          <p><Terms text={step.text ?? ''} /></p>
        </li>
      {/each}
    </ol>
    {#if blankAfter !== null}<p>{common().restOnceYouPredict}</p>{/if}
  {/if}
  {#if run.sources.length > 0}
    <Sources sources={run.sources} />
  {/if}
  <h3>{t().persistenceHeading}</h3>
  <p>
    {t().persistenceNote(run.modelTitle)}
  </p>
</div>

<style>
  li {
    border-left: 3px solid var(--line);
    padding-left: var(--space-2);
  }
  li[aria-current] {
    border-left-color: var(--accent);
  }
  button {
    padding: 0;
    font-weight: 600;
  }
</style>
