<script lang="ts">
  import { series } from '#i18n/words';
  import t from '#texts/configuration';
  import type { ClusterConfig } from '#core/model';
  import BreakableName from '../../ui/BreakableName.svelte';
  import { configFormOf } from '#models/config-forms';
  import type { FieldValues } from '#models/common/command-definition';

  const {
    modelId,
    config,
    scenarioId,
    title,
    problem,
    onedit,
    oncreate,
  }: {
    modelId: string;
    config: ClusterConfig;
    scenarioId: string | null;
    title: string;
    /** The worker's rejection of this form, or null. */
    problem: { field: string | null; reason: string } | null;
    /** The form has changed, so an earlier rejection no longer applies. */
    onedit: () => void;
    oncreate: (config: ClusterConfig, scenarioId: string | null, title: string) => void;
  } = $props();

  let values = $state.raw<FieldValues>({});
  let keepCommands = $state(true);
  const configForm = $derived(configFormOf(modelId));
  const fields = $derived(configForm.fields(config));
  const filled = $derived({
    ...Object.fromEntries(fields.map((f) => [f.name, f.start])),
    ...values,
  });
  const result = $derived(configForm.parse(filled, config));
  const wrong = $derived('problem' in result ? result.problem : null);

  /** The problem with an input: it is not a number, or the worker rejected its value. */
  function reasonOf(name: string): string | null {
    if (wrong?.field === name) return wrong.reason;
    return problem?.field === `config.${name}` ? problem.reason : null;
  }

  function create(event: SubmitEvent): void {
    event.preventDefault();
    if ('problem' in result) return;
    const changed = fields.filter((f) => filled[f.name] !== f.start);
    const words = series(changed.map((f) => `${f.label} ${filled[f.name] ?? ''}`));
    const from = keepCommands ? scenarioId : null;
    const base = from === null ? t().myRun : title;
    oncreate(result.config, from, words === '' ? base : series([base, words]));
  }
</script>

<form class="stack" onsubmit={create} data-testid="config">
  <p class="fine">
    {t().settingsNote}
  </p>
  {#each fields as field, index (field.name)}
    {@const reason = reasonOf(field.name)}
    {#if field.group !== '' && field.group !== fields[index - 1]?.group}
      <h3>{field.group}</h3>
    {/if}
    <label class="setting">
      <span><BreakableName text={field.label} /></span>
      {#if field.choices.length > 0}
        <select
          value={filled[field.name]}
          aria-describedby={`config-${field.name}`}
          onchange={(event) => {
            values = { ...values, [field.name]: event.currentTarget.value };
            onedit();
          }}
        >
          {#each field.choices as choice (choice.value)}
            <option value={choice.value}>{choice.label}</option>
          {/each}
        </select>
      {:else}
        <input
          type="text"
          value={filled[field.name]}
          aria-invalid={reason !== null}
          aria-describedby={`config-${field.name}`}
          oninput={(event) => {
            values = { ...values, [field.name]: event.currentTarget.value };
            onedit();
          }}
        />
      {/if}
      <small id={`config-${field.name}`} class:error={reason !== null}>
        {reason ?? field.hint}
      </small>
    </label>
  {/each}
  {#if scenarioId !== null}
    <label class="option">
      <input
        type="checkbox"
        checked={keepCommands}
        onchange={(event) => {
          keepCommands = event.currentTarget.checked;
          onedit();
        }}
      />
      <span>{t().replayCommands}</span>
    </label>
  {/if}
  {#if problem !== null}<p class="error" role="alert">
      {fields.find(({ name }) => problem.field?.startsWith(`config.${name}`) === true)?.label ??
        t().wholeRunField}: {problem.reason}
    </p>{/if}
  <button type="submit" class="primary" disabled={wrong !== null}>{t().startRunButton}</button>
</form>

<style>
  .setting {
    display: grid;
    grid-template-columns: 1fr 120px;
    align-items: center;
    column-gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  small {
    grid-column: 1 / -1;
  }
</style>
