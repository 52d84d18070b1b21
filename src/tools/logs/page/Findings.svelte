<script lang="ts">
  import type { Finding } from '../explain/explanation';
  import LessonLink from './LessonLink.svelte';
  import ToneLine from './ToneLine.svelte';

  const { findings }: { findings: readonly Finding[] } = $props();
</script>

<ul class="stack" data-testid="findings">
  {#each findings as { tone, text, lesson }, index (index)}
    <li>
      <ToneLine {tone}>
        {text}
        {#if lesson !== null}<LessonLink {lesson} short />{/if}
      </ToneLine>
    </li>
  {/each}
</ul>
