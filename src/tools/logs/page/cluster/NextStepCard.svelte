<script lang="ts">
  import t from '#texts/cluster-report';
  import { methodUrl, type NextStep } from '../../cluster/story/next-step';
  import NextSteps from './NextSteps.svelte';

  const { next }: { next: NextStep } = $props();
</script>

<section class="card stack" data-testid="next-step">
  <h2>{t().nextStepTitle}</h2>
  <p>{next.text}</p>
  {#if next.step !== null}<NextSteps steps={[next.step]} />{/if}
  <!-- Leaving the page would discard the input. -->
  <p><a href={methodUrl('')} target="_blank">{t().methodLink}</a></p>
</section>

<style>
  section {
    border-color: var(--accent);
  }
</style>
