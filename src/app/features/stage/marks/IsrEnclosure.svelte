<svelte:options namespace="svg" />

<script lang="ts">
  import type { EnclosureMark } from '../layout/enclosure';

  interface Props {
    readonly mark: EnclosureMark;
    readonly scale: number;
    /** The cluster is closed: no ISR is kept. */
    readonly forgotten: boolean;
    readonly onselect: () => void;
  }
  const { mark, scale, forgotten, onselect }: Props = $props();

  const stroke = $derived(forgotten ? 'var(--ink3)' : 'var(--accent)');
</script>

{#each mark.left as path, index (index)}
  <path
    d={path}
    fill="none"
    stroke="var(--accent)"
    stroke-width={1.3 * scale}
    stroke-dasharray="{1.2 * scale} {4 * scale}"
    stroke-linecap="round"
  />
{/each}
{#if mark.oldPath !== null}
  <path
    d={mark.oldPath}
    fill="var(--isr)"
    stroke="var(--accent)"
    stroke-width={1.7 * scale}
    opacity={mark.oldOpacity}
  />
{/if}
<!-- The tab does the same for the keyboard. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<path
  d={mark.path}
  fill={forgotten ? 'none' : 'var(--isr)'}
  {stroke}
  stroke-width={1.7 * scale}
  stroke-dasharray={forgotten ? `${5 * scale} ${5 * scale}` : null}
  opacity={mark.opacity}
  onclick={onselect}
/>

<style>
  path[d]:last-of-type {
    cursor: pointer;
  }
</style>
