<script lang="ts">
  import type { Choices, SettingsReading } from '../settings-text/read-settings';
  import t from '#texts/check-questions';

  /** Names the topic and the producer that are checked, where a text has several. */
  interface Props {
    readonly reading: SettingsReading;
    readonly onchoose: (choices: Choices) => void;
  }
  const { reading, onchoose }: Props = $props();
  const kinds = $derived(
    (['topic', 'producer'] as const).filter((kind) => reading[`${kind}s`].names.length > 1),
  );
</script>

{#if kinds.length > 0}
  <div class="inline loose">
    {#each kinds as kind (kind)}
      {const { names, chosen } = $derived(reading[`${kind}s`])}
      <label class="inline">
        {t()[`${kind}Checked`]}
        <select
          value={chosen}
          onchange={({ currentTarget }) => {
            onchoose({ [kind]: currentTarget.value });
          }}
        >
          {#each names as name, index (name)}
            <option value={name}>{index === 0 ? t().leastSafe(name, names.length) : name}</option>
          {/each}
        </select>
      </label>
    {/each}
  </div>
{/if}

<style>
  label {
    max-width: 100%;
  }
</style>
