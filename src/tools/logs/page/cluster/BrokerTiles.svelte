<script lang="ts">
  import { brokersByZone } from '../../cluster/cluster';
  import { answerOf, whatIf } from '../../cluster/what-if';
  import { ANSWER_TONES } from '../../explain/restart';
  import type { Incident } from '../incident.svelte';
  import ToneMark from '../ToneMark.svelte';
  import t from '#texts/cluster-page';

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
  class={['zones', { compact: isCompact }]}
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
        {const verdict = $derived(verdicts.get(broker) ?? 'unknown')}
        {const label = $derived(t()[`${verdict}Tile`])}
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
  <p class="inline fine">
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
    gap: var(--space-1);
  }
  .zone {
    grid-template-columns: repeat(auto-fill, minmax(120px, 1fr));
  }
  .name {
    grid-column: 1 / -1;
    align-content: center;
    min-height: var(--row-height);
    font-weight: 600;
    text-align: center;
  }
  .tile {
    display: grid;
    padding-inline: var(--space-2) var(--space-1);
    font-size: var(--text-xs);
    text-align: left;
  }
  .tile span {
    display: flex;
    align-items: baseline;
    gap: var(--space-1);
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
  /* The colours of the verdicts need a light background. */
  button[aria-pressed='true'] {
    background: var(--accent-bg);
    color: var(--ink);
    box-shadow: inset 0 0 0 2px var(--ink);
  }
  .compact {
    grid-template-columns: repeat(auto-fit, minmax(116px, 1fr));
    max-height: 210px;
    margin: calc(-1 * var(--space-1));
    padding: var(--space-1);
    overflow-y: auto;
  }
  .compact .zone {
    grid-template-columns: repeat(auto-fill, minmax(calc(29px + 9px * var(--digits)), 1fr));
    gap: 2px;
  }
  .compact .name {
    position: sticky;
    top: calc(-1 * var(--space-1));
    background: var(--page);
  }
  .compact .tile {
    scroll-margin-top: var(--space-6);
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 2px var(--space-1);
    overflow-wrap: normal;
  }
  @media (width < 700px) {
    .zones,
    .zone {
      grid-template-columns: repeat(auto-fit, minmax(100px, 1fr));
    }
  }
</style>
