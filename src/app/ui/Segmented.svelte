<script lang="ts" generics="Value extends string">
  /** Radio buttons that look like one switch. */
  interface Props {
    readonly name: string;
    readonly legend: string;
    readonly options: readonly { readonly value: Value; readonly label: string }[];
    readonly value: Value | null;
    readonly disabled?: boolean;
    readonly onchange: (value: Value) => void;
  }
  const { name, legend, options, value, disabled = false, onchange }: Props = $props();
</script>

<fieldset {disabled}>
  <legend class="muted">{legend}</legend>
  <div class="card flush">
    {#each options as option (option.value)}
      <label>
        <input
          type="radio"
          {name}
          value={option.value}
          checked={option.value === value}
          onchange={() => {
            onchange(option.value);
          }}
        />
        <span>{option.label}</span>
      </label>
    {/each}
  </div>
</fieldset>

<style>
  legend {
    padding-bottom: var(--space-1);
  }
  div {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
  }
  div:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  label {
    position: relative;
    display: grid;
  }
  label + label {
    border-left: 1px solid var(--socket);
  }
  input {
    position: absolute;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  span {
    display: grid;
    place-items: center;
    min-height: 44px;
    padding: 2px var(--space-1);
    font-size: var(--option-size, var(--text-s));
    font-weight: 500;
    line-height: 1.2;
    text-align: center;
  }
  input:hover + span {
    background: var(--accent-bg);
  }
  input:checked + span {
    background: var(--ink);
    color: var(--on-ink);
    forced-color-adjust: none;
    print-color-adjust: exact;
  }
</style>
