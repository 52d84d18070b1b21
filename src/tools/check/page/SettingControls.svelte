<script lang="ts">
  import { CHOICES, parseSetting, SETTING_NAMES } from '../link-settings';
  import { effective, modeOf, MODES, type Alternatives, type CheckSettings } from '../settings';
  import type { SettingsReading } from '../settings-text/read-settings';
  import t from '#texts/check-settings';
  import { choiceTitle, originText } from './setting-choices';

  interface Props {
    readonly settings: CheckSettings;
    readonly alternatives: Alternatives;
    /** What was pasted, if the settings came from a text. */
    readonly reading: SettingsReading | null;
    readonly onchange: (given: Partial<CheckSettings>) => void;
  }
  const { settings, alternatives, reading, onchange }: Props = $props();
  const id = $props.id();
  const shown = $derived(effective(settings));
  const possible = $derived(effective({ ...settings, idempotence: true, elr: true }));
  const hasChoiceOfMode = $derived(MODES.every((mode) => modeOf({ ...settings, mode }) === mode));
  const names = $derived(
    SETTING_NAMES.filter(
      (name) => (name !== 'elr' || possible.elr) && (name !== 'mode' || hasChoiceOfMode),
    ),
  );
  const UNCERTAIN = { kind: 'uncertain', reason: '' } as const;
</script>

<div class="inline" role="group" aria-label={t().group}>
  {#each names as name (name)}
    {const obstacle = $derived(
      name === 'idempotence' && !possible[name] ? t().idempotenceUnavailable : null,
    )}
    {const origin = $derived(name in alternatives ? UNCERTAIN : reading?.origins[name])}
    <div class={['field', origin?.kind]}>
      <select
        aria-label={t()[`${name}Label`]}
        aria-describedby={origin === undefined ? undefined : `${id}-${name}`}
        title={obstacle ?? t()[`${name}Hint`]}
        disabled={obstacle !== null}
        value={String(shown[name])}
        onchange={({ currentTarget }) => {
          onchange(parseSetting(name, currentTarget.value) ?? {});
        }}
      >
        <!-- A version can be newer than any in the list. -->
        {#each new Set([...CHOICES[name], shown[name]]) as value (value)}
          <option value={String(value)}>{choiceTitle(name, value)}</option>
        {/each}
      </select>
      {#if origin !== undefined}
        <span class="fine" id={`${id}-${name}`}>
          {originText(origin)}
        </span>
      {/if}
    </div>
  {/each}
</div>

<style>
  select:disabled {
    border-style: dashed;
    color: var(--ink2);
    cursor: not-allowed;
  }
  .uncertain select {
    border-color: var(--warn);
  }
  .uncertain span {
    color: var(--warn);
    font-weight: 600;
  }
  .inline {
    align-items: start;
  }
  select {
    padding-inline: var(--space-1);
  }
  @media (width < 700px) {
    .field {
      flex: auto;
    }
  }
</style>
