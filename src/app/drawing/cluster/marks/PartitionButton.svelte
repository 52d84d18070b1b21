<svelte:options namespace="svg" />

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Box } from '../../../ui/layout/geometry';

  /** Opens a partition, or leads back to all of them. */
  interface Props {
    /** The accessible name and the tooltip. */
    readonly description: string;
    readonly testId: string;
    /** The box of the focus ring. */
    readonly box: Box;
    /** The control that had the focus has just been replaced by this one. */
    readonly takesFocus: boolean;
    /** Without it, this is only a picture. */
    readonly onpress: ((by: 'pointer' | 'keyboard') => void) | undefined;
    readonly children: Snippet;
  }
  const { description, testId, box, takesFocus, onpress, children }: Props = $props();

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    // The control that replaces this one takes the focus, so a held key would switch back and forth.
    if (!event.repeat) onpress?.('keyboard');
  }

  function focus(element: SVGGElement): void {
    if (takesFocus && document.activeElement === document.body) element.focus();
  }
</script>

{#if onpress === undefined}
  <g role="img" aria-label={description} data-testid={testId}>
    <title>{description}</title>{@render children()}
  </g>
{:else}
  <g
    role="button"
    tabindex="0"
    aria-label={description}
    data-testid={testId}
    onclick={() => {
      onpress('pointer');
    }}
    {onkeydown}
    {@attach focus}
  >
    <title>{description}</title>
    {@render children()}
    <rect class="ring" {...box} rx="9" />
  </g>
{/if}

<style>
  [role='button'] {
    cursor: pointer;
    outline: none;
  }
  .ring {
    fill: none;
    stroke-width: 2.2;
    pointer-events: none;
  }
  g:hover > .ring {
    stroke: var(--wire);
  }
  g:focus-visible > .ring {
    stroke: var(--focus, var(--ink));
    stroke-dasharray: 9 3;
    stroke-width: 3;
  }
</style>
