<script lang="ts">
  import { clusterReport as t } from '../../cluster/story/messages/cluster-report';
  import type { Cause } from '../../cluster/story/story';
  import SourceLines from '../SourceLines.svelte';
  import NextSteps from './NextSteps.svelte';

  const { cause }: { cause: Cause } = $props();
</script>

<section class="card stack" data-testid="cause">
  <h2>{t().causeTitle}</h2>
  <p>{cause.text}</p>
  {#if cause.line !== null}<SourceLines lines={[cause.line]} />{/if}
  {#if cause.step !== null}
    <h2>{t().nextStepTitle}</h2>
    <NextSteps steps={[cause.step]} />
  {/if}
</section>

<style>
  section {
    border-color: var(--accent);
  }
</style>
