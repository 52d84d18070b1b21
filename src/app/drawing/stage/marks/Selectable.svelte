<svelte:options namespace="svg" />

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Selection } from '#core/model';
  import { grow, type Box } from '../../../ui/layout/geometry';
  import { getStage } from './context';
  import { walk } from './focus';

  interface Props {
    /** Null for a mark that is only a picture for now. */
    readonly selection: Selection | null;
    readonly opacity?: number | undefined;
    /** The accessible name and the tooltip. */
    readonly description: string;
    readonly testId: string;
    /** The box around which the focus ring is drawn. */
    readonly box: Box;
    /** -1 for a mark that the arrow keys reach from the first mark of its group. */
    readonly tabindex?: 0 | -1;
    /** Where a mark that is too small for a finger takes the extra room. */
    readonly spare?: 'above' | 'around';
    readonly children: Snippet;
  }
  const {
    selection,
    description,
    testId,
    opacity,
    box,
    tabindex = 0,
    spare = 'around',
    children,
  }: Props = $props();

  const stage = getStage();
  const selected = $derived(
    selection !== null &&
      stage.selection.kind !== 'frame' &&
      Object.entries(selection).every(
        ([name, value]) => Reflect.get(stage.selection, name) === value,
      ),
  );
  /** Most marks never need their ring, so it is made only once the pointer or the focus has been here. */
  let visited = $state(false);

  function onkeydown(event: KeyboardEvent & { currentTarget: SVGGElement }): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (selection !== null && (event.key === 'Enter' || event.key === ' ')) {
      const { x, width, top, bottom } = event.currentTarget.getBoundingClientRect();
      stage.select?.(selection, {
        x: x + Math.min(width / 2, 120),
        y: (top + bottom) / 2,
        top,
        bottom,
      });
    } else if (!walk(event.key, event.currentTarget)) return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

{#if stage.select === undefined || selection === null}
  <g role="img" aria-label={description} data-testid={testId} {opacity}>
    <title>{description}</title>{@render children()}
  </g>
{:else}
  <g
    role="button"
    {tabindex}
    aria-label={description}
    aria-pressed={selected}
    data-testid={testId}
    {opacity}
    onclick={({ clientX, clientY, currentTarget }) => {
      const { top, bottom } = currentTarget.getBoundingClientRect();
      stage.select?.(selection, { x: clientX, y: clientY, top, bottom });
    }}
    {onkeydown}
    onpointerover={() => (visited = true)}
    onfocusin={() => (visited = true)}
  >
    <title>{description}</title>
    {#if Math.min(box.width, box.height) < stage.leastTarget}
      {@const width = Math.max(stage.leastTarget, box.width)}
      {@const height = Math.max(stage.leastTarget, box.height)}
      <rect
        x={box.x - (width - box.width) / 2}
        y={box.y - (height - box.height) / (spare === 'above' ? 1 : 2)}
        {width}
        {height}
        fill="transparent"
      />
    {/if}
    {@render children()}
    {#if selected || visited}<rect class="ring" {...grow(box, 2.5)} rx="11" />{/if}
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
    stroke: var(--line2);
  }
  g[aria-pressed='true'] > .ring {
    stroke: var(--ink);
  }
  /* A solid blue outline means the ISR. */
  g:focus-visible > .ring {
    stroke: var(--focus, var(--ink));
    stroke-width: 3;
    stroke-dasharray: 9 3;
  }
</style>
