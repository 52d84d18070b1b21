<svelte:options namespace="svg" />

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Selection } from '#core/model';
  import { grow, type Anchor, type Box } from '../../../ui/layout/geometry';
  import { getStage } from './context';
  import { walk } from './focus';

  interface Props {
    /** What a click on the mark selects; null while the mark cannot be selected. */
    readonly selection: Selection | null;
    readonly opacity?: number | undefined;
    /** The accessible name and the tooltip. */
    readonly description: string;
    readonly testId: string;
    /** The box around which the focus ring is drawn. */
    readonly box: Box;
    /** -1 for a mark that is no tab stop, and that the arrow keys reach from the first mark of its group. */
    readonly tabindex?: 0 | -1;
    /** On which side the touch target is enlarged if the mark is too small for a finger. */
    readonly spare?: 'above' | 'around';
    /** An action that a click performs instead of selecting. A right click or the context menu key then selects the mark. */
    readonly action?: { id: string; name: string; perform(anchor: Anchor): void } | undefined;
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
    action,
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
  /**
   * Whether the pointer or the focus has been on this mark. Its focus ring is created only then, because most marks never need one.
   */
  let visited = $state(false);

  function press(anchor: Anchor): void {
    if (action !== undefined) action.perform(anchor);
    else if (selection !== null) stage.select?.(selection, anchor);
  }

  function anchorOf({ clientX, clientY, currentTarget }: MouseEvent & { currentTarget: Element }) {
    const { top, bottom } = currentTarget.getBoundingClientRect();
    return { x: clientX, y: clientY, top, bottom };
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: SVGGElement }): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (selection !== null && (event.key === 'Enter' || event.key === ' ')) {
      const { x, width, top, bottom } = event.currentTarget.getBoundingClientRect();
      if (!event.repeat)
        press({ x: x + Math.min(width / 2, 120), y: (top + bottom) / 2, top, bottom });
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
    aria-label={action?.name ?? description}
    aria-pressed={action === undefined ? selected : undefined}
    data-control={action?.id}
    data-testid={testId}
    {opacity}
    onclick={(event) => {
      // The second half of a double click would undo the action of the first.
      if (action === undefined || event.detail < 2) press(anchorOf(event));
    }}
    oncontextmenu={(event) => {
      if (action === undefined) return;
      event.preventDefault();
      stage.select?.(selection, anchorOf(event));
    }}
    {onkeydown}
    onpointerover={() => (visited = true)}
    onfocusin={() => (visited = true)}
  >
    <title>{description}</title>
    {#if Math.min(box.width, box.height) < stage.leastTarget}
      {const width = $derived(Math.max(stage.leastTarget, box.width))}
      {const height = $derived(Math.max(stage.leastTarget, box.height))}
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
    stroke: var(--wire);
  }
  g[aria-pressed='true'] > .ring {
    stroke: var(--ink);
  }
  /* The focus ring is dashed, because a solid blue outline means the ISR. */
  g:focus-visible > .ring {
    stroke: var(--focus, var(--ink));
    stroke-width: 3;
    stroke-dasharray: 9 3;
  }
</style>
