<script lang="ts">
  import { brokersByZone } from '../../cluster/cluster';
  import { answerOf, whatIf } from '../../cluster/what-if';
  import { ANSWER_TONES } from '../../explain/restart';
  import type { Incident } from '../incident.svelte';
  import ToneMark from '../ToneMark.svelte';
  import { clusterPage as t } from './messages/cluster-page';

  /** A button for each broker and each zone. A broker's says what stopping it alone would do. */
  const { incident }: { incident: Incident } = $props();
  const { cluster, choices } = $derived(incident);

  /** More brokers get only their id and a sign, with a legend. */
  const LARGE_TILES_MAX = 12;
  const TONES = { ...ANSWER_TONES, idle: 'neutral' } as const;
  const isCompact = $derived(cluster.brokers.length > LARGE_TILES_MAX);
  const verdicts = $derived(
    new Map(
      cluster.brokers.map((broker) => {
        const verdict = answerOf(whatIf(cluster, [broker]));
        // A broker that is probably down must not look healthy.
        return [
          broker,
          verdict === 'safe' && !cluster.serving.has(broker) ? 'idle' : verdict,
        ] as const;
      }),
    ),
  );
  const groups = $derived(
    [
      ...brokersByZone(cluster.brokers, choices.zones),
      [null, cluster.brokers.filter((broker) => !choices.zones.has(broker))] as const,
    ].filter(([, brokers]) => brokers.length > 0),
  );
</script>

<div
  class="zones"
  class:compact={isCompact}
  style:--digits={String(cluster.brokers.at(-1)).length}
  data-testid="broker-tiles"
>
  {#each groups as [zone, brokers] (zone)}
    <div class="zone">
      {#if zone !== null}
        <button
          type="button"
          class="name"
          aria-pressed={choices.isStopped(brokers)}
          onclick={() => {
            choices.toggle(brokers);
          }}
        >
          {t().zoneButton(zone)}
        </button>
      {:else if groups.length > 1}
        <span class="name">{t().noZone}</span>
      {/if}
      {#each brokers as broker (broker)}
        {@const verdict = verdicts.get(broker) ?? 'unknown'}
        {@const label = t()[`${verdict}Tile`]}
        <button
          type="button"
          class="tile {TONES[verdict]}"
          aria-pressed={choices.isStopped([broker])}
          aria-label={isCompact ? t().tileName(broker, label) : undefined}
          title={isCompact ? label : undefined}
          onclick={() => {
            choices.toggle([broker]);
          }}
        >
          <strong>{isCompact ? broker : t().brokerButton(broker)}</strong>
          <span><ToneMark tone={TONES[verdict]} />{isCompact ? '' : label}</span>
        </button>
      {/each}
    </div>
  {/each}
</div>
{#if isCompact}
  <p>
    {#each new Set(verdicts.values()) as verdict (verdict)}
      <span><ToneMark tone={TONES[verdict]} /> {t()[`${verdict}Tile`]}</span>
    {/each}
  </p>
{/if}

<style>
  .zones,
  .zone {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
    align-content: start;
    gap: 6px;
  }
  .zone {
    grid-template-columns: repeat(auto-fill, minmax(120px, 1fr));
  }
  .name {
    grid-column: 1 / -1;
    min-height: 28px;
    color: var(--ink2);
    font-size: var(--text-s);
    font-weight: 600;
    text-align: center;
  }
  span.name {
    align-content: center;
  }
  .tile {
    display: grid;
    padding: 5px var(--space-1) 5px var(--space-2);
    border-radius: var(--radius-m);
    text-align: left;
  }
  strong {
    font-size: var(--text-m);
    font-weight: 600;
  }
  .tile span {
    display: flex;
    align-items: baseline;
    gap: 3px;
  }
  .good span {
    color: var(--ok);
  }
  .warning span {
    color: var(--warn);
  }
  .bad span {
    color: var(--bad);
  }
  button[aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--isr);
    box-shadow: inset 0 0 0 2px var(--ink);
  }
  .compact {
    grid-template-columns: repeat(auto-fit, minmax(116px, 1fr));
    max-height: 210px;
    margin: -3px;
    padding: 3px;
    overflow-y: auto;
  }
  .compact .zone {
    grid-template-columns: repeat(auto-fill, minmax(calc(29px + 9px * var(--digits)), 1fr));
    gap: 3px;
  }
  .compact .name {
    position: sticky;
    top: -3px;
    background: var(--surface);
  }
  .compact .tile {
    scroll-margin-top: 34px;
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 2px 3px 2px 5px;
    overflow-wrap: normal;
  }
  .compact strong {
    font-size: var(--text-xs);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
    margin: 0;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  @media (width < 700px) {
    .zones,
    .zone {
      grid-template-columns: repeat(auto-fit, minmax(100px, 1fr));
    }
  }
</style>
