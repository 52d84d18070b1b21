<script lang="ts">
  import { playlist as t } from './messages/playlist';
  import type { PlaylistItem } from '../../lessons/playlist';
  import type { Catalogue, ScenarioSummary } from '../../worker/protocol';
  import { scenarioOf } from '../../app/run/scenario-of';

  /** Adds steps of a scenario to a playlist. */
  const {
    catalogue,
    start,
    room,
    onadd,
  }: {
    catalogue: Catalogue;
    /** The scenario that is offered first. */
    start: string | null;
    /** How many more items fit. */
    room: number;
    onadd: (items: readonly PlaylistItem[]) => void;
  } = $props();

  const first = $derived(catalogue.chapters[0]?.scenarios[0]?.id ?? '');
  let chosen = $state<string | null>(null);
  const scenarioId = $derived(chosen ?? start ?? first);
  const scenario = $derived(scenarioOf(catalogue, scenarioId));
  let picked = $state.raw<ReadonlySet<string>>(new Set());
  const all = $derived(scenario?.beats.map(({ label }) => label) ?? []);

  function add(from: ScenarioSummary, beats: readonly string[]): void {
    onadd(beats.map((beat) => ({ modelId: from.modelId, scenarioId: from.id, beat, note: '' })));
    picked = new Set();
  }

  function pick(label: string, on: boolean): void {
    const others = [...picked].filter((one) => one !== label);
    picked = new Set(on ? [...others, label] : others);
  }
</script>

<fieldset>
  <legend>{t().addSteps}</legend>
  <div class="scenario">
    <label for="scenario">{t().scenario}</label>
    <select
      id="scenario"
      value={scenarioId}
      onchange={(event) => {
        chosen = event.currentTarget.value;
        picked = new Set();
      }}
    >
      {#each catalogue.chapters as { title, scenarios } (title)}
        <optgroup label={title}>
          {#each scenarios as { id, number, title: name } (id)}
            <option value={id}>{number} {name}</option>
          {/each}
        </optgroup>
      {/each}
    </select>
  </div>
  {#if scenario !== null}
    <div class="beats">
      {#each scenario.beats as { label, name, isAsked } (label)}
        <label>
          <input
            type="checkbox"
            checked={picked.has(label)}
            onchange={(event) => {
              pick(label, event.currentTarget.checked);
            }}
          />
          {isAsked ? t().stepWithQuestion(name) : name}
        </label>
      {/each}
    </div>
    <p>
      <button
        type="button"
        class="primary"
        disabled={picked.size === 0 || room === 0}
        onclick={() => {
          add(
            scenario,
            all.filter((label) => picked.has(label)),
          );
        }}
      >
        {t().addSelected}
      </button>
      <button
        type="button"
        disabled={room === 0}
        onclick={() => {
          add(scenario, all);
        }}
      >
        {t().addAll(all.length)}
      </button>
      {#if room < 20}<span>{t().remainingCapacity(room)}</span>{/if}
    </p>
  {/if}
</fieldset>

<style>
  fieldset {
    margin: var(--space-4) auto;
    padding: 10px 14px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    min-width: 0;
  }
  legend {
    padding: 0 6px;
    font-weight: 700;
  }
  .scenario {
    display: block;
    font-size: var(--text-xs);
  }
  select {
    display: block;
    width: 100%;
    margin-top: 2px;
  }
  .beats {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) 18px;
    margin: 10px 0;
  }
  .beats label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    font-size: var(--text-xs);
  }
  input {
    min-height: 0;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    margin: 0;
  }
  span {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  @media (width < 1024px) {
    .beats label {
      min-height: 44px;
    }
  }
</style>
