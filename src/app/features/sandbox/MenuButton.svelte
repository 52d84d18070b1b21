<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import CommandMenu from './CommandMenu.svelte';
  import type { MenuItem } from './menu-item';

  interface Props {
    readonly label: string;
    readonly title: string;
    /** Called only while the menu is open. */
    readonly items: () => readonly MenuItem[];
    /** The label alone would not say what the menu is. */
    readonly isNamedByTitle?: boolean;
    readonly isQuiet?: boolean;
  }
  const { label, title, items, isNamedByTitle = false, isQuiet = false }: Props = $props();
  let anchor = $state.raw<DOMRect | null>(null);
</script>

<button
  type="button"
  class={{ quiet: isQuiet }}
  aria-label={isNamedByTitle ? title : undefined}
  aria-haspopup="menu"
  aria-expanded={anchor !== null}
  onclick={({ currentTarget }) => {
    // Safari does not focus a button that is clicked, and the menu returns the focus to where it was.
    currentTarget.focus();
    anchor = currentTarget.getBoundingClientRect();
  }}
>
  {label}
  <ChevronDown />
</button>
{#if anchor !== null}
  <CommandMenu
    {title}
    items={items()}
    {anchor}
    beside={false}
    onclose={() => {
      anchor = null;
    }}
  />
{/if}

<style>
  button {
    white-space: nowrap;
  }
</style>
