<script lang="ts">
  import type { Finding } from '../explain/explanation';
  import LessonLink from './LessonLink.svelte';
  import ToneMark from './ToneMark.svelte';

  const { findings }: { findings: readonly Finding[] } = $props();
</script>

<ul data-testid="findings">
  {#each findings as { tone, text, lesson }, index (index)}
    <li>
      <ToneMark {tone} />
      <span>
        {text}
        {#if lesson !== null}<LessonLink {lesson} short />{/if}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--space-2);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
