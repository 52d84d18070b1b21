<script lang="ts">
  import { faultsFor, targetsIn, WHAT_IF_FAULTS, type WhatIf } from '../lessons/what-if';
  import { capitalized } from '../i18n/words';
  import { questionOf, targetNamed } from '../lessons/what-if-question';
  import type { FrameData } from '../worker/protocol';
  import Dialog from '../app/ui/Dialog.svelte';
  import { present as t } from './messages/present';
  import type { Presentation } from './presentation.svelte';

  /** The questions that can be asked about a frame. */
  const { presentation, frame }: { presentation: Presentation; frame: FrameData } = $props();
  const { view } = $derived(frame);
  const leader = $derived(frame.cluster === undefined ? view.partition.leader : null);
  const targets = $derived(targetsIn(view));
  let chosen = $state<WhatIf['target']>();
  const target = $derived(chosen ?? presentation.zoom ?? leader ?? targets[0] ?? 'cluster');
  const offersFor = (one: WhatIf['target']) => faultsFor(one, view, frame.topics !== undefined);
  const offers = $derived(offersFor(target));
  /** The dialog keeps its size, so that its buttons stay under the pointer. */
  const places = $derived(Math.max(...targets.map((one) => Object.keys(offersFor(one)).length)));
</script>

<Dialog title={t().whatIf} isWide onclose={() => (presentation.isChoosing = false)}>
  <div class="inline" role="group" aria-label={t().whatIfTarget}>
    {#each targets as one (one)}
      {@const name = capitalized(targetNamed(one))}
      <button
        class="large"
        type="button"
        aria-pressed={one === target}
        onclick={() => (chosen = one)}
      >
        {one === leader ? t().asLeader(name) : name}
      </button>
    {/each}
  </div>
  <div class="faults stack" style:--rows={Math.ceil(places / 2)}>
    {#each WHAT_IF_FAULTS.filter((fault) => fault in offers) as fault (fault)}
      <button
        class="large"
        type="button"
        disabled={offers[fault]?.length === 0}
        onclick={() => {
          presentation.ask({ fault, target });
        }}
      >
        {questionOf({ fault, target })}
      </button>
    {/each}
  </div>
</Dialog>

<style>
  .faults {
    margin-top: var(--space-4);
  }
  button {
    text-align: start;
  }
  @media (width >= 1024px) {
    .faults {
      grid: repeat(var(--rows), 1fr) / 1fr 1fr;
      grid-auto-flow: column;
    }
    button {
      font-size: var(--heading-s);
    }
  }
</style>
