<script lang="ts" generics="Value extends string">
  interface Props {
    readonly label: string;
    readonly options: readonly { readonly value: Value; readonly name: string }[];
    value: Value;
  }
  let { label, options, value = $bindable() }: Props = $props();
</script>

<div role="group" aria-label={label}>
  {#each options as option (option.value)}
    <button
      type="button"
      aria-pressed={value === option.value}
      onclick={() => {
        value = option.value;
      }}
    >
      {option.name}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
  }
  button {
    padding-inline: var(--space-4);
    white-space: nowrap;
  }
  button:not(:first-child) {
    margin-left: -1px;
    border-start-start-radius: 0;
    border-end-start-radius: 0;
  }
  button:not(:last-child) {
    border-start-end-radius: 0;
    border-end-end-radius: 0;
  }
</style>
