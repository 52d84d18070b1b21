<script lang="ts">
  import { asOf } from '../../cluster/story/stop';
  import type { RestartAdvice } from '../../explain/restart';
  import { paragraph } from '../../../../i18n/words';
  import type { Incident } from '../incident.svelte';
  import InputDoubts from '../InputDoubts.svelte';
  import BrokerTiles from './BrokerTiles.svelte';
  import { clusterPage as t } from './messages/cluster-page';
  import StopResult from './StopResult.svelte';
  import WatchButton from './WatchButton.svelte';

  interface Props {
    readonly incident: Incident;
    readonly advice: RestartAdvice | null;
    readonly onassignzones: () => void;
    readonly onplan: () => void;
  }
  const { incident, advice, onassignzones, onplan }: Props = $props();
  const { cluster, choices } = $derived(incident);
  const isChosen = $derived(choices.stopped.length > 0);
  let heading = $state<HTMLElement>();

  function clear(): void {
    // The button is about to disappear.
    heading?.focus();
    choices.stopped = [];
  }
</script>

<section class="card" data-testid="what-if">
  <header>
    <h2 tabindex="-1" bind:this={heading}>{t().whatIfTitle}</h2>
    <p>
      {paragraph([
        ...asOf(cluster),
        choices.zones.size > 0 ? t().chooseBrokersOrZone : t().chooseBrokers,
      ])}
      {#if choices.zones.size === 0}
        <button type="button" class="link" onclick={onassignzones}>
          {t().assignZonesTitle}
        </button>
      {/if}
    </p>
  </header>
  <BrokerTiles {incident} />
  <div role="status" class:visually-hidden={!isChosen}>
    {#if isChosen}<StopResult {incident} onclear={clear} />{/if}
  </div>
  <div class="buttons">
    {#if isChosen}<WatchButton {incident} />{/if}
    <button type="button" onclick={onplan}>
      {t().planButton}
    </button>
  </div>
  <InputDoubts {advice} {incident} />
</section>

<style>
  section {
    display: grid;
    grid-template-columns: 100%;
    gap: var(--space-3);
  }
  h2 {
    margin: 0;
    outline: none;
    font-size: var(--text-xl);
  }
  p {
    margin: 2px 0 0;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  .link {
    min-height: 24px;
    padding: 0;
    border: 0;
    color: var(--accent);
    font-size: inherit;
    text-decoration: underline;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
  .buttons :global(button) {
    flex: 1 1 150px;
    padding: var(--space-2) var(--space-3);
    font-size: var(--text-s);
  }
</style>
