<script lang="ts">
  import { clusterReport as t } from '../../cluster/story/messages/cluster-report';
  import type { Cause } from '../../cluster/story/story';
  import SourceLines from '../SourceLines.svelte';
  import NextSteps from './NextSteps.svelte';

  const { cause }: { cause: Cause } = $props();
</script>

<section data-testid="cause">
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
    display: grid;
    grid-template-columns: 100%;
    gap: var(--space-2);
    padding: 14px 20px var(--space-4);
    border: 1px solid var(--accent);
    border-radius: var(--radius-l);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 0;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  p {
    margin: 0;
    font-size: var(--text-l);
  }
  @media (width < 700px) {
    section {
      padding-inline: 14px;
    }
  }
</style>
