<script lang="ts">
  import { untrack } from 'svelte';
  import { METHOD_STEPS, textsOf } from '#content/questions/method';
  import { answerTo } from '../method';
  import type { Findings } from '../report';

  /** Each hint answers the last question of the method, for the time of the alert, and asks the next. */
  const { count, findings }: { count: number; findings: Findings } = $props();

  const shownAtFirst = untrack(() => count);

  function showNewest(list: HTMLElement): void {
    if (count > shownAtFirst) list.scrollIntoView({ block: 'end' });
  }
</script>

<ol aria-live="polite" data-testid="hints" {@attach showNewest}>
  {#each METHOD_STEPS.slice(0, count) as step, at (step)}
    {const { question, advice } = $derived(textsOf(step))}
    <li>
      <b>{question}</b>
      {at < count - 1 ? answerTo(step, findings) : advice}
    </li>
  {/each}
</ol>
