<script lang="ts">
  import t from '#texts/playlist';
  import type { PlaylistItem } from '#lessons/playlist';
  import type { Catalogue, ScenarioSummary } from '#worker/protocol/index';
  import { scenarioOf } from '#app/run/scenario-of';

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
  const offered = $derived(scenario?.steps.filter(({ leavesStage }) => !leavesStage) ?? []);
  const all = $derived(offered.map(({ label }) => label));

  function add(from: ScenarioSummary, steps: readonly string[]): void {
    onadd(
      steps.map((label) => ({ modelId: from.modelId, scenarioId: from.id, beat: label, note: '' })),
    );
    picked = new Set();
  }

  function pick(label: string, on: boolean): void {
    const others = [...picked].filter((one) => one !== label);
    picked = new Set(on ? [...others, label] : others);
  }
</script>

<fieldset class="card stack">
  <legend><b>{t().addSteps}</b></legend>
  <div class="field">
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
    <div class="steps inline">
      {#each offered as { label, name, isAsked } (label)}
        <label class="option">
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
    <p class="inline">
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
      {#if room < 20}<span class="fine">{t().remainingCapacity(room)}</span>{/if}
    </p>
  {/if}
</fieldset>

<style>
  .steps {
    gap: 0 var(--space-4);
  }
</style>
