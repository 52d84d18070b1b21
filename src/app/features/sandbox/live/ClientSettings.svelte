<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClientConfig } from '#core/clients-view';
  import { ZONE_NAME_MAX } from '#core/limits';
  import { problemText, type Resolved } from '#models/kafka/commands/client-settings';
  import BreakableName from '../../../ui/BreakableName.svelte';
  import t from '#texts/live-sandbox';

  interface Props {
    readonly client: { readonly config: ClientConfig; readonly settings: ClientConfig };
    readonly resolve: (config: ClientConfig) => Resolved<ClientConfig>;
    /** The settings that have no default, each with what to say if a configuration leaves it without effect. */
    readonly optional?: Readonly<Record<string, (config: ClientConfig) => string | null>>;
    readonly onapply: (config: ClientConfig) => void;
  }
  /** An empty input leaves a setting unset. That matters: Kafka rejects some conflicts only between explicit values. */
  const { client, resolve, optional = {}, onapply }: Props = $props();
  const id = $props.id();

  const typed = $state(
    untrack(() =>
      Object.fromEntries(
        Object.keys({ ...optional, ...client.settings }).map((name) => [
          name,
          String(client.config[name] ?? ''),
        ]),
      ),
    ),
  );
  const config = $derived(
    Object.fromEntries(
      Object.entries(typed).flatMap(([name, text]) =>
        text.trim() === '' ? [] : [[name, text.trim()] as const],
      ),
    ),
  );
  const resolved = $derived(resolve(config));
  const problem = $derived('problem' in resolved ? resolved.problem : null);
  const effective = $derived('settings' in resolved ? resolved.settings : client.settings);
</script>

<form
  class="stack"
  onsubmit={(event) => {
    event.preventDefault();
    if (problem === null) onapply(config);
    else event.currentTarget.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
  }}
>
  <p class="fine">{t().clientSettingsNote}</p>
  {#each Object.keys(typed) as name (name)}
    {@const isWrong = problem?.setting === name}
    {@const warning = optional[name]?.(config) ?? null}
    <label>
      <span><BreakableName text={name} /></span>
      <input
        type="text"
        autocapitalize="off"
        spellcheck="false"
        maxlength={ZONE_NAME_MAX}
        placeholder={String(effective[name] ?? '')}
        aria-invalid={isWrong}
        aria-describedby={isWrong ? id : undefined}
        bind:value={typed[name]}
      />
    </label>
    {#if problem !== null && isWrong}<p {id} class="fine error" role="alert">
        {problemText(problem)}
      </p>{/if}
    {#if warning !== null}<p class="fine" role="status">{warning}</p>{/if}
  {/each}
  <button type="submit" class="primary">{t().applySettings}</button>
</form>

<style>
  label {
    display: grid;
    grid-template-columns: 1fr 120px;
    align-items: center;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  ::placeholder {
    font-style: italic;
  }
</style>
