<script lang="ts">
  import type { DrillScreen } from '../report';
  import Logs from './Logs.svelte';
  import t from '#texts/drills';
  import Terminal from './Terminal.svelte';

  interface Props {
    readonly screen: DrillScreen;
    readonly topics: readonly string[];
    readonly onenter: (line: string) => void;
  }
  const { screen, topics, onenter }: Props = $props();
  const VIEWS = ['terminal', 'brokerLogs', 'clientLogs'] as const;
  let shown = $state<(typeof VIEWS)[number]>('terminal');
  const lines = $derived(
    screen.logs.filter(({ file }) => file.startsWith('clients/') === (shown === 'clientLogs')),
  );
</script>

<section class={['card', { wide: shown !== 'terminal' }]} data-theme="dark" aria-label={t().tools}>
  <div class="inline">
    {#each VIEWS as view (view)}
      <button type="button" aria-pressed={shown === view} onclick={() => (shown = view)}>
        {t()[view]}
      </button>
    {/each}
  </div>
  {#if shown === 'terminal'}
    <Terminal {screen} {topics} {onenter} />
  {:else}
    {#key shown}<Logs {lines} label={t()[shown]} />{/key}
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    min-height: 0;
    padding: var(--space-2) var(--space-3);
    color: var(--ink);
  }
  /* The buttons stay in place when the console widens. */
  div {
    justify-content: end;
  }
  @media (width >= 1024px) {
    section {
      width: min(48vw, 870px);
    }
    /* Log entries are long, so they leave the charts only one column. */
    .wide {
      width: min(100vw - 380px, 1100px);
    }
  }
  @media (width < 1024px) {
    section {
      height: 560px;
    }
  }
</style>
